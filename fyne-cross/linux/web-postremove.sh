{{/*
This script runs after the web program has been removed or upgraded. Only a purge deletes its user,
data and settings.
*/ -}}
{{template "common.sh" .}}
if booted; then
    systemctl daemon-reload
fi
if [ "$1" = purge ]; then
    if getent passwd okienko-web >/dev/null; then
        userdel okienko-web || echo "The user okienko-web could not be removed. Remove it with: userdel okienko-web" >&2
    fi
    if getent group okienko-web >/dev/null; then
        groupdel okienko-web || true
    fi
    # It fails on the folder itself if a disk is mounted there.
    rm -rf /var/lib/okienko-web /etc/okienko-web || true
fi
