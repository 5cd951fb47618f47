// What the tests ask of GNOME's shell. It runs inside the shell.
const {Clutter} = imports.gi;
const seat = Clutter.get_default_backend().get_default_seat();
const keyboard = seat.create_virtual_device(Clutter.InputDeviceType.KEYBOARD_DEVICE);
const mouse = seat.create_virtual_device(Clutter.InputDeviceType.POINTER_DEVICE);
const now = () => GLib.get_monotonic_time();
const hand = () => new Promise(moved => setTimeout(moved, 300));
const isShown = w => !w.minimized && w.located_on_workspace(global.workspace_manager.get_active_workspace());

globalThis.test = {
    hold(keys, down) {
        const names = keys.split('+');
        for (const name of down ? names : names.reverse())
            keyboard.notify_keyval(now(), Clutter[`KEY_${name}`], Number(down));
    },
    code: code => [1, 0].forEach(down => keyboard.notify_key(now(), code, down)),
    write(text) {
        for (const letter of text) {
            for (const down of [1, 0])
                keyboard.notify_keyval(now(), letter.codePointAt(0), down);
        }
    },
    point: (x, y) => mouse.notify_absolute_motion(now(), x, y),
    button: down => mouse.notify_button(now(), Clutter.BUTTON_PRIMARY, Number(down)),
    async click(x, y) {
        this.point(x, y);
        await hand();
        this.button(true);
        this.button(false);
    },
    async drag(x, y, right, down) {
        this.point(x, y);
        await hand();
        this.button(true);
        for (const part of [0.1, 0.5, 1]) {
            await hand();
            this.point(x + part * right, y + part * down);
        }
    },
    tidy() {
        Main.overview.hide();
        Main.messageTray.getSources().forEach(s => s.destroy()); // the warnings about root and about this script
    },
    windows: () => global.get_window_actors().map(a => a.meta_window).filter(isShown).reverse().map(w => {
        const {x, y, width, height} = w.get_frame_rect();
        const app = Shell.WindowTracker.get_default().get_window_app(w)?.id;
        return {title: w.title, app, x, y, width, height, hasKeyboard: w.has_focus()};
    }),
};

// Programs learn of a device only when it is first used.
test.point(0, 500);
test.hold('Shift_L', true);
test.hold('Shift_L', false);
