/** What {@code docs/test/testkit.md} shows. */
@NullMarked
package io.quorate.testkit.example;

import org.jspecify.annotations.NullMarked;
