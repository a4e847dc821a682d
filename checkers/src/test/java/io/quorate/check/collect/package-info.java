/** Tests of the collections. */
@NullMarked
package io.quorate.check.collect;

import org.jspecify.annotations.NullMarked;
