{{/*
This script runs after any package but the web program and the demo has been removed or upgraded.
Only a purge deletes the user, the data and the settings, and only if no other package uses them.
*/ -}}
{{template "common.sh" .}}
# installed succeeds if the package of one of the given roles is installed.
installed() {
    for role; do
        [ -e "/usr/lib/okienko/$role/okienko-member" ] && return
    done
    return 1
}

remove_user() {
    if uid=$(id -u okienko 2>/dev/null); then
        if booted; then
            systemctl stop "user@$uid.service" "user-$uid.slice" || true
        fi
        userdel okienko || echo "The user okienko could not be removed. Remove it with: userdel okienko" >&2
    fi
    if getent group okienko >/dev/null; then
        groupdel okienko || true
    fi
}

delete_data() {
    if [ -d /var/lib/{{.State}}/data/identity ]; then
        echo "Deleting /var/lib/{{.State}}: this computer's keys, and its copy of the office's data with the backups there."
    fi
    # It fails on the folder itself if a disk is mounted there.
    rm -rf /var/lib/{{.State}} {{if .System}}/run/okienko{{else}}{{.Accounts}}{{end}} || true
}

if booted; then
    systemctl daemon-reload
fi
{{- if .System}}
if [ "$1" = purge ] && ! installed kiosk hall member; then
    [ -e /var/lib/okienko-service ] || remove_user
    delete_data
fi
{{- else}}
for_users daemon-reload
if [ "$1" = purge ] && ! installed desk admin; then
    # The data of a removed kiosk, display or member may still belong to the user.
    [ -e /var/lib/okienko ] || remove_user
    delete_data
fi
{{- end}}
if [ "$1" = purge ] && ! installed kiosk hall member desk admin; then
    rm -rf /etc/okienko
fi
