# p2ptui as a member that is always on. docs/box.md has the steps.
services:
  p2ptui:
    image: localhost/p2ptui:latest
    container_name: p2ptui
    user: "${OWNER:?set it to UID:GID in .env}"
    # The router, the neighbours and invitations need the computer's own address.
    network_mode: host
    volumes:
      - ./state:/state # keys, settings and the tracker
      - ./data:/data # the group's files
    environment:
      P2PTUI_PASSWORD_FILE: /state/password # generated at the first start
      P2PTUI_NET_DHT: always # friends find it through BitTorrent's public DHT
    command:
      - --headless
      - --setup # each of these runs until it has succeeded once
      - --command=join ${INVITATION:?set it to the invitation in .env} box
      - --command=follow --hidden
      - --command=host start
    healthcheck:
      test: [CMD, p2ptui, status, --alive]
      interval: 1m
    restart: always # after a reboot, Podman starts no other kind
    stop_grace_period: 1m
