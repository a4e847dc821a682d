/** Tests of the parsers. */
@NullMarked
package io.quorate.check.parse;

import org.jspecify.annotations.NullMarked;
