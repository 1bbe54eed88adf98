package io.troupe.sharding.internal.entity.comparison;

import io.troupe.sharding.internal.entity.comparison.Bytecode.Instruction;
import io.troupe.sharding.internal.entity.comparison.ClassDefinition.Method;
import java.lang.classfile.Opcode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods of a user's class and its superclasses: what each reads, sets and calls. */
final class ClassCode {
  /** A method as an instruction names it, also in the arguments of a lambda. */
  private static final Pattern CALLED = Pattern.compile("[^ &]+ [^ ]+ [(][^ ]+");

  private static final ClassValue<List<Method>> METHODS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return ScalaAccessors.inlined(
              type, ClassDefinition.of(type).map(ClassDefinition::methods).orElse(List.of()));
        }
      };

  private final Class<?> type;
  private final List<Class<?>> family = new ArrayList<>();
  private final List<Method> methods = new ArrayList<>();
  private final Map<String, List<Method>> byName = new HashMap<>();
  private final List<FieldStore> stores;
  private final Set<Method> takingValues;
  private final Set<Method> computing = newSet();
  private final Set<Method> computingInGetters = newSet();
  private final Set<String> keptByGetters = new HashSet<>();
  private final Set<String> readByEquals;

  ClassCode(Class<?> type) {
    this.type = type;
    for (Class<?> each = type;
        each != null && !CommandFields.isOfLibrary(each);
        each = each.getSuperclass()) {
      family.add(each);
      methods.addAll(METHODS.get(each));
    }
    for (Method method : methods) {
      for (Class<?> owner : family) {
        String name = FieldStore.nameOf(owner, method.name(), method.descriptor());
        byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(method);
      }
    }
    this.stores = methods.stream().flatMap(FieldStore::allIn).toList();
    Set<Method> called = newSet();
    methods.forEach(it -> calledBy(it).forEach(called::add));
    this.takingValues =
        reachedFrom(
            methods.stream()
                .filter(it ->
                    it.isConstructor()
                        || (it.hasParameters() && !(it.isPrivate() && called.contains(it)))),
            ClassCode::isPrivateSetter);
    this.readByEquals =
        fieldsIn(
            reachedFrom(methods.stream().filter(Method::isEquals), _ -> true), Opcode.GETFIELD);
    findComputing();
    methods.stream().filter(this::isGetter).forEach(this::findKept);
  }

  private void findComputing() {
    Set<Method> inGetters = reachedFrom(methods.stream().filter(this::isGetter), Method::isPrivate);
    for (Method method : methods) {
      if (method.hasParameters() || method.isConstructor()) {
        continue;
      }
      Set<Method> body = reachedFrom(Stream.of(method), ClassCode::isPrivateSetter);
      Set<String> set = fieldsIn(body, Opcode.PUTFIELD);
      if (!set.isEmpty()
          && !set.containsAll(fieldsIn(reachedFrom(body.stream(), _ -> true), Opcode.GETFIELD))) {
        computing.addAll(body);
        if (inGetters.contains(method)) {
          computingInGetters.addAll(body);
        }
      }
    }
  }

  /**
   * A getter keeps a field that it computes and reads, and the flags that go with that field. A
   * method such as {@code approve()} looks like a getter too, but it sets constants, or counts.
   */
  private void findKept(Method getter) {
    Set<Method> reached = reachedFrom(Stream.of(getter), _ -> true);
    Map<String, List<FieldStore>> set =
        reached.stream()
            .filter(this::computesInGetter)
            .flatMap(FieldStore::allIn)
            .collect(Collectors.groupingBy(FieldStore::field));
    set.keySet().retainAll(fieldsIn(reached, Opcode.GETFIELD));
    if (set.values().stream().anyMatch(ClassCode::compute)) {
      set.keySet().stream()
          .filter(it -> it.endsWith(" Z") || compute(set.getOrDefault(it, List.of())))
          .forEach(keptByGetters::add);
    }
  }

  private static boolean compute(List<FieldStore> ofField) {
    return !ofField.stream().allMatch(FieldStore::isOfConstant)
        && !ofField.stream().allMatch(FieldStore::accumulates);
  }

  /** Returns whether a getter computes a field from other fields, and reads it. */
  boolean isKeptByGetter(Field field) {
    return !Collections.disjoint(keptByGetters, namesOf(field));
  }

  /** Returns whether a method is a constructor, or gets arguments from outside its object. */
  boolean takesValues(Method method) {
    return takingValues.contains(method);
  }

  /** Returns whether a method has no arguments from outside, and reads a field that it leaves. */
  boolean computes(Method method) {
    return computing.contains(method);
  }

  /** Returns whether such a method is a getter, or a private part of a getter. */
  boolean computesInGetter(Method method) {
    return computingInGetters.contains(method);
  }

  /** A getter has no parameters, and returns something that is not of its object's class. */
  boolean isGetter(Method method) {
    return !method.hasParameters()
        && !Modifier.isStatic(method.modifiers())
        && !method.descriptor().endsWith(")V")
        && supertypesOf(type).noneMatch(it -> method.descriptor().endsWith(it.descriptorString()));
  }

  private static Stream<Class<?>> supertypesOf(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .flatMap(ClassCode::supertypesOf));
  }

  boolean equalsReads(Field field) {
    return !Collections.disjoint(readByEquals, namesOf(field));
  }

  /**
   * Returns whether {@code equals} reads all fields but caches, and not this one. If it compares
   * only an id, or uses reflection, it says nothing of any field.
   */
  boolean equalsIgnores(Field field) {
    return !readByEquals.isEmpty()
        && !equalsReads(field)
        && CommandFields.of(type).stream().allMatch(it -> equalsReads(it) || isKeptByGetter(it));
  }

  List<FieldStore> storesOf(Field field) {
    Set<String> names = namesOf(field);
    return stores.stream().filter(it -> names.contains(it.field())).toList();
  }

  /** Returns whether a class inside or around these, such as a builder, sets a field. */
  boolean isSetFromOutside(Field field) {
    Stream<Method> outside =
        Stream.of(field.getDeclaringClass().getNestMembers())
            .filter(it -> !family.contains(it))
            .flatMap(it -> METHODS.get(it).stream());
    return !Collections.disjoint(
        fieldsIn(reachedFrom(outside, ClassCode::isPrivateSetter), Opcode.PUTFIELD),
        namesOf(field));
  }

  /** Code names an inherited field after the class through which it finds the field. */
  private Set<String> namesOf(Field field) {
    int owner = family.indexOf(field.getDeclaringClass());
    return family.subList(Modifier.isPrivate(field.getModifiers()) ? owner : 0, owner + 1).stream()
        .map(it -> FieldStore.nameOf(it, field.getName(), field.getType().descriptorString()))
        .collect(Collectors.toSet());
  }

  private static boolean isPrivateSetter(Method method) {
    return method.isPrivate() && method.hasParameters();
  }

  /** Returns some methods, with those of a kind that they call, directly or not. */
  private Set<Method> reachedFrom(Stream<Method> first, Predicate<Method> kind) {
    Set<Method> reached = newSet();
    Deque<Method> open = first.collect(Collectors.toCollection(ArrayDeque::new));
    while (!open.isEmpty()) {
      Method next = open.remove();
      if (reached.add(next)) {
        calledBy(next).filter(kind).forEach(open::add);
      }
    }
    return reached;
  }

  private Stream<Method> calledBy(Method method) {
    return method.code().instructions().stream()
        .filter(Instruction::isCall)
        .flatMap(it -> CALLED.matcher(it.operand()).results())
        .flatMap(it -> byName.getOrDefault(it.group(), List.of()).stream());
  }

  private static Set<String> fieldsIn(Set<Method> methods, Opcode opcode) {
    return methods.stream()
        .flatMap(it -> it.code().instructions().stream())
        .filter(it -> it.opcode() == opcode)
        .map(Instruction::operand)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static Set<Method> newSet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }
}
