/**
 * How a module declares a resource of the web API. Its paths, validation, filters and OpenAPI
 * description all follow from one {@link io.quorate.control.resource.ResourceType}. See {@code
 * docs/built-on/controller-api.md}.
 *
 * <p><b>An example.</b> {@code Blocks.java} in the examples declares a resource that belongs to a
 * port, with {@code Attribute.belongsTo}. Such a resource is deleted with its port. Pages,
 * revisions, tags and bulk creation need no further code.
 *
 * <p>Offered to programs, except for {@code MemberRules}.
 */
@NullMarked
package io.quorate.control.resource;

import org.jspecify.annotations.NullMarked;
