package io.quorate.cli.api;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.IntersectionType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;

/** Writes types as the lists have them: without annotations, java.lang and io.quorate. */
final class TypeNames {

  private static final Pattern OMITTED =
      Pattern.compile("^(io\\.quorate\\.|java\\.lang\\.(?=[A-Z]))");

  private final Consumer<TypeElement> named;

  /** The consumer hears of every class that is written. */
  TypeNames(Consumer<TypeElement> named) {
    this.named = named;
  }

  static String of(TypeElement type) {
    return OMITTED.matcher(type.getQualifiedName()).replaceFirst("");
  }

  String of(TypeMirror type) {
    return switch (type.getKind()) {
      case DECLARED, ERROR -> declared((DeclaredType) type);
      case ARRAY -> of(((ArrayType) type).getComponentType()) + "[]";
      case TYPEVAR -> ((TypeVariable) type).asElement().getSimpleName().toString();
      case WILDCARD -> wildcard((WildcardType) type);
      case INTERSECTION -> joined(((IntersectionType) type).getBounds(), " & ");
      default -> type.getKind().name().toLowerCase(Locale.ROOT);
    };
  }

  String joined(List<? extends TypeMirror> types, String separator) {
    return types.stream().map(this::of).collect(Collectors.joining(separator));
  }

  /** Type parameters with their bounds, or nothing. */
  String parameters(List<? extends TypeMirror> variables) {
    return variables.isEmpty()
        ? ""
        : variables.stream()
            .map(each -> of(each) + " extends " + of(((TypeVariable) each).getUpperBound()))
            .map(each -> each.replaceFirst(" extends Object$", ""))
            .collect(Collectors.joining(", ", "<", ">"));
  }

  private String declared(DeclaredType type) {
    TypeElement element = (TypeElement) type.asElement();
    named.accept(element);
    List<? extends TypeMirror> arguments = type.getTypeArguments();
    return of(element) + (arguments.isEmpty() ? "" : "<" + joined(arguments, ", ") + ">");
  }

  private String wildcard(WildcardType type) {
    if (type.getExtendsBound() != null) {
      return "? extends " + of(type.getExtendsBound());
    }
    return type.getSuperBound() == null ? "?" : "? super " + of(type.getSuperBound());
  }
}
