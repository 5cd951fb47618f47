// A browser's history keeps what a form has sent, and a reload sends it again. On a shared computer
// that would show the next person a code and a contact. Replacing the entry drops them.
history.replaceState(null, '', location.href);
