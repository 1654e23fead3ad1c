# Completion of p2ptui for fish. The words come from the program. Members choose
# some of them; fish quotes them.
function __p2ptui_words
    set -l token (commandline -ct)
    for word in (p2ptui --complete (commandline -cp | string collect) 2>/dev/null)[2..]
        if test "$word" = /
            # Fish's own file names, as for a command that it does not know.
            complete -C "__p2ptui_files $token"
        else
            printf '%s\n' $word
        end
    end
end
complete -c p2ptui -kfa '(__p2ptui_words)'
