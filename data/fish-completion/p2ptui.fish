# Completion for fish, installed under the names of both programs. Options,
# commands and settings come from the program itself, so they are those of the
# version that is installed.
set -l program (status basename | string replace .fish '')

function __p2p_commands
    set -l scratch (mktemp -d); or return
    p2ptui --state-dir $scratch/state -c help 2>/dev/null |
        string replace -rf '^  ([a-z_]+) .*' '$1'
    rm -rf $scratch
end

function __p2p_settings
    p2ptui --print-config 2>/dev/null | string replace -rf '^#?([a-z][a-z.-]*) =.*' '$1='
end

# In English, since the names of the values tell what to offer.
for line in (LC_ALL=C $program --help 2>/dev/null)
    if set -l order (string match -r '^  ([a-z][a-z-]*)' -- $line)
        complete -c $program -n __fish_is_first_arg -fa "status $order[2]"
    end
    set -l part (string match -r '^  (-., |    )--([a-z-]+)((?:[= ][^ ]+)?) *(.*)' -- $line)
    or continue
    set -l spec -c $program -l $part[3] -d "$part[5]"
    string match -q -- '-*' $part[2]; and set -a spec -s (string sub -s 2 -l 1 -- $part[2])
    switch (string sub -s 2 -- "$part[4]")
        case ''
        case FILE
            set -a spec -r
        case DIR
            set -a spec -xa '(__fish_complete_directories)'
        case COMMAND
            set -a spec -xa '(__p2p_commands)'
        case KEY=VALUE
            set -a spec -xa '(__p2p_settings)'
        case WHEN
            set -a spec -xa 'auto always never 8 16 256'
        case SET
            set -a spec -xa 'auto full basic ascii'
        case '*'
            set -a spec -x
    end
    complete $spec
end
