/**
 * The network controller. A {@link io.quorate.control.ControlModule} brings resources of the web
 * API and apps for the switches; {@code control.core} keeps switches and store in step.
 *
 * <p><b>Writing a module.</b> Compile the module against the library {@code controller}. Name the
 * module's class in the jar's {@code META-INF/services/io.quorate.control.ControlModule}. Then list
 * the jar under {@code jars} in the configuration file of every controller. Only administrators may
 * use a module's resource, unless {@code forMembers(QUOTA)} opens the resource to projects. The
 * package {@code io.quorate.control.apps} says where an app fits in.
 *
 * <p>Offered to programs. See {@code docs/built-on/controller.md}.
 */
@NullMarked
package io.quorate.control;

import org.jspecify.annotations.NullMarked;
