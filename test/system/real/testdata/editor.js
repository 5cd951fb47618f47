// Another program, which speaks Wayland and fills the screen. Its title tells what was typed into it.
imports.gi.versions.Gtk = '4.0';
const {GLib, Gtk} = imports.gi;

Gtk.init();
const text = new Gtk.TextView({cursor_visible: false});
const editor = new Gtk.Window({title: 'Editor []', child: text, maximized: true});
text.buffer.connect('changed', () => editor.set_title(`Editor [${text.buffer.text}]`));
editor.present();
new GLib.MainLoop(null, false).run();
