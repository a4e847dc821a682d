/**
 * How a module declares a resource of the web API. Its paths, validation, filters and OpenAPI
 * description all follow from one {@link io.quorate.control.resource.ResourceType}. See {@code
 * docs/built-on/controller-api.md}.
 *
 * <p>Offered to programs, except for {@code MemberRules}.
 */
@NullMarked
package io.quorate.control.resource;

import org.jspecify.annotations.NullMarked;
