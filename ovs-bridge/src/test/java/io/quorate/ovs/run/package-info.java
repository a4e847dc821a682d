/** Tests of fabrics that run on real switches. */
@NullMarked
package io.quorate.ovs.run;

import org.jspecify.annotations.NullMarked;
