/**
 * The contract of a switch app: {@link io.quorate.fabric.switchapp.SwitchApp}, what an app sees,
 * and what it may return. {@code docs/built-on/switch-apps.md} shows how to write one. This package
 * knows no particular app and does no I/O.
 *
 * <p>Offered to programs, except for {@code Snapshot}, {@code AppTable} and {@code Installed},
 * through which the controller calls the apps, and {@code TypedTable} and {@code Actions}.
 */
@NullMarked
package io.quorate.fabric.switchapp;

import org.jspecify.annotations.NullMarked;
