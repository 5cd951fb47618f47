{{template "common.sh" .}}
# installed succeeds if the package of one of the given roles is installed.
installed() {
    for role; do
        [ -e "/usr/lib/okienko/$role/okienko-member" ] && return
    done
    return 1
}
{{if .System}}
remove_user() {
    if uid=$(id -u okienko 2>/dev/null); then
        if booted; then
            systemctl stop "user@$uid.service" "user-$uid.slice" || true
        fi
        userdel okienko || echo "The user okienko stays. Remove it with: userdel okienko" >&2
    fi
    if getent group okienko >/dev/null; then
        groupdel okienko || true
    fi
    # It fails on the folder itself if a disk is mounted there.
    rm -rf /var/lib/okienko /run/okienko || true
}

if booted; then
    systemctl daemon-reload
fi
if [ "$1" = purge ] && ! installed kiosk hall member; then
    remove_user
fi
{{- else}}
for_users daemon-reload
{{- end}}
{{- if eq .Role "desk"}}
if [ "$1" = purge ]; then
    rm -rf /var/lib/okienko-desk
fi
{{- end}}
if [ "$1" = purge ] && ! installed kiosk hall member desk admin; then
    rm -rf /etc/okienko
fi
