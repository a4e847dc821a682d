package io.quorate.cli.api;

import static java.util.Objects.requireNonNull;
import static javax.lang.model.element.Modifier.ABSTRACT;
import static javax.lang.model.element.Modifier.FINAL;
import static javax.lang.model.element.Modifier.PROTECTED;
import static javax.lang.model.element.Modifier.PUBLIC;
import static javax.lang.model.element.Modifier.SEALED;
import static javax.lang.model.element.Modifier.STATIC;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** What one type offers, as lines of a list. */
final class TypeApi {

  /** Programs may extend or implement the type, so it can get no further abstract method. */
  static final String EXTENSIBLE = "extensible";

  static final String ABSTRACT_PREFIX = "abstract ";

  /** Programs switch over these without a default, and take their records apart by patterns. */
  private static final Set<String> CLOSED = Set.of("paxos.Effect", "check.verdict.Verdict");

  private static final Set<String> IMPLICIT_SUPERTYPES = Set.of("Object", "Record", "Enum");
  private static final Set<String> OBJECT_METHODS =
      Set.of("equals(Object): boolean", "hashCode(): int", "toString(): String");

  private final TypeElement type;
  private final Elements elements;
  private final Types types;
  private final List<Element> members;
  private final Set<TypeElement> named = new LinkedHashSet<>();

  TypeApi(TypeElement type, Elements elements, Types types) {
    this.type = type;
    this.elements = elements;
    this.types = types;
    this.members = members();
  }

  static boolean isVisible(Element element) {
    return element.getModifiers().contains(PUBLIC) || element.getModifiers().contains(PROTECTED);
  }

  /** Its lines. What it inherits from a visible type stands in that type's lines. */
  List<String> listed() {
    TypeNames names = new TypeNames(named::add);
    List<String> lines = new ArrayList<>(traits(names));
    visibleSupertypes(type.asType())
        .filter(each -> !IMPLICIT_SUPERTYPES.contains(TypeNames.of(element(each))))
        .forEach(each -> lines.add("extends " + names.of(each)));
    members.stream()
        .filter(each -> type.equals(each.getEnclosingElement()) || needsOwnLine(each))
        .map(each -> member(each, names))
        .filter(
            each ->
                !OBJECT_METHODS.contains(each.replace(ABSTRACT_PREFIX, "").replace("final ", "")))
        .forEach(lines::add);
    return lines;
  }

  /** The line of a record's canonical constructor, which names the parts of its patterns. */
  Stream<String> canonical() {
    return ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
        .filter(elements::isCanonicalConstructor)
        .map(each -> member(each, new TypeNames(_ -> {})));
  }

  /** The classes that {@link #listed} has named. */
  Set<TypeElement> named() {
    return named;
  }

  /**
   * Further lines of an earlier version that still hold: a member or a supertype may move up, an
   * abstract method may get a body, and a final member may cease to be so.
   */
  List<String> implied() {
    TypeNames names = new TypeNames(_ -> {});
    List<String> lines = new ArrayList<>();
    supertypes(type.asType()).forEach(each -> lines.add("extends " + names.of(each)));
    for (String member : members.stream().map(each -> member(each, names)).toList()) {
      lines.addAll(List.of(member, ABSTRACT_PREFIX + member, "final " + member));
    }
    return lines;
  }

  private List<String> traits(TypeNames names) {
    List<String> lines = new ArrayList<>();
    boolean inner = type.getNestingKind().isNested() && !type.getModifiers().contains(STATIC);
    lines.add(
        (inner ? "inner " : "")
            + type.getKind().name().toLowerCase(Locale.ROOT)
            + names.parameters(((DeclaredType) type.asType()).getTypeArguments()));
    if (isExtensible()) {
      lines.add(EXTENSIBLE);
    }
    if (elements.isFunctionalInterface(type)) {
      lines.add("functional");
    }
    if (isClosed() && type.getModifiers().contains(SEALED)) {
      lines.add(
          type.getPermittedSubclasses().stream()
              .map(names::of)
              .sorted()
              .collect(Collectors.joining(", ", "permits only ", "")));
    }
    if (isClosed() && type.getKind() == ElementKind.RECORD) {
      lines.add(
          type.getRecordComponents().stream()
              .map(Element::getSimpleName)
              .collect(Collectors.joining(", ", "components only (", ")")));
    }
    return lines;
  }

  private boolean isExtensible() {
    return !type.getModifiers().contains(FINAL)
        && !type.getModifiers().contains(SEALED)
        && (type.getKind() == ElementKind.INTERFACE || constructors().findAny().isPresent());
  }

  private boolean isClosed() {
    return Stream.concat(Stream.of(type.asType()), supertypes(type.asType()))
        .anyMatch(each -> CLOSED.contains(TypeNames.of(element(each))));
  }

  private Stream<? extends Element> constructors() {
    return ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
        .filter(TypeApi::isVisible);
  }

  private List<Element> members() {
    List<? extends Element> all = elements.getAllMembers(type);
    List<ExecutableElement> methods = ElementFilter.methodsIn(all);
    return Stream.<Stream<? extends Element>>of(
            constructors(),
            ElementFilter.fieldsIn(all).stream(),
            methods.stream().filter(each -> !isOverridden(each, methods)))
        .<Element>flatMap(each -> each)
        .filter(each -> each.getModifiers().contains(PUBLIC) || (isVisible(each) && isExtensible()))
        .toList();
  }

  private boolean isOverridden(ExecutableElement method, List<ExecutableElement> methods) {
    return methods.stream()
        .filter(other -> other.getSimpleName().equals(method.getSimpleName()))
        .anyMatch(other -> elements.overrides(other, method, type));
  }

  /** Inherited from a type that programs cannot name, or left for them to implement. */
  private boolean needsOwnLine(Element inherited) {
    return !isVisible(requireNonNull(inherited.getEnclosingElement()))
        || mustBeImplemented(inherited);
  }

  private boolean mustBeImplemented(Element member) {
    return member.getModifiers().contains(ABSTRACT) && isExtensible();
  }

  private boolean isForSubclasses(Element member) {
    return member.getModifiers().contains(PROTECTED)
        || (member.getKind() == ElementKind.CONSTRUCTOR && type.getModifiers().contains(ABSTRACT));
  }

  private String member(Element member, TypeNames names) {
    boolean finalMatters = member.getKind().isField() || isExtensible();
    String modifiers =
        (mustBeImplemented(member) ? ABSTRACT_PREFIX : "")
            + (member.getModifiers().contains(FINAL) && finalMatters ? "final " : "")
            + (isForSubclasses(member) ? "protected " : "")
            + (member.getModifiers().contains(STATIC) ? "static " : "");
    TypeMirror seen = types.asMemberOf((DeclaredType) type.asType(), member);
    return modifiers
        + (member instanceof ExecutableElement method
            ? method(method, (ExecutableType) seen, names)
            : member.getSimpleName() + ": " + names.of(seen));
  }

  private String method(ExecutableElement method, ExecutableType seen, TypeNames names) {
    boolean constructor = method.getKind() == ElementKind.CONSTRUCTOR;
    List<String> parameters = new ArrayList<>();
    for (VariableElement parameter : method.getParameters()) {
      String text = names.of(seen.getParameterTypes().get(parameters.size()));
      if (method.isVarArgs() && parameter.equals(method.getParameters().getLast())) {
        text = text.replaceFirst("\\[]$", "...");
      }
      // Only their names tell that two components of the same type have changed places.
      boolean component = constructor && type.getKind() == ElementKind.RECORD;
      parameters.add(component ? text + " " + parameter.getSimpleName() : text);
    }
    List<String> thrown =
        seen.getThrownTypes().stream().filter(this::isChecked).map(names::of).sorted().toList();
    return (constructor ? "new" : method.getSimpleName())
        + names.parameters(seen.getTypeVariables())
        + ("(" + String.join(", ", parameters) + ")")
        + (constructor ? "" : ": " + names.of(seen.getReturnType()))
        + (thrown.isEmpty() ? "" : " throws " + String.join(", ", thrown));
  }

  private boolean isChecked(TypeMirror exception) {
    return Stream.of("java.lang.RuntimeException", "java.lang.Error")
        .noneMatch(each -> types.isSubtype(exception, elements.getTypeElement(each).asType()));
  }

  private Stream<TypeMirror> visibleSupertypes(TypeMirror of) {
    return directSupertypes(of)
        .flatMap(each -> isHidden(each) ? visibleSupertypes(each) : Stream.of(each));
  }

  private Stream<TypeMirror> supertypes(TypeMirror of) {
    return directSupertypes(of).flatMap(each -> Stream.concat(Stream.of(each), supertypes(each)));
  }

  private Stream<? extends TypeMirror> directSupertypes(TypeMirror of) {
    return of.getKind() == TypeKind.DECLARED ? types.directSupertypes(of).stream() : Stream.of();
  }

  private static boolean isHidden(TypeMirror supertype) {
    return supertype.getKind() == TypeKind.DECLARED && !isVisible(element(supertype));
  }

  private static TypeElement element(TypeMirror declared) {
    return (TypeElement) ((DeclaredType) declared).asElement();
  }
}
