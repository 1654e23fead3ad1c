# SPDX-License-Identifier: MIT
"""Python imports this as it starts, since run-python puts this directory into PYTHONPATH."""
import ownnet  # noqa: F401
