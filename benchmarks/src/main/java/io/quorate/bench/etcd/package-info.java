/** The store beside etcd, with one load generator for both. */
@NullMarked
package io.quorate.bench.etcd;

import org.jspecify.annotations.NullMarked;
