package io.troupe.persistence.internal.pekko;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The constant pool of a class (JVM specification, 4.4), which lists all that the class uses. */
public final class ClassFile {
  private static final int HEADER_BYTES = 8;
  private static final String PEKKO = "org.apache.pekko.";

  private final String name;
  private final ClassLoader loader;
  private final String[] texts;

  /** The one or two indexes of other entries that an entry has. */
  private final int[] first;

  private final int[] second;
  private final List<Integer> classes = new ArrayList<>();
  private final List<Integer> members = new ArrayList<>();

  private ClassFile(String name, ClassLoader loader, DataInputStream in) throws IOException {
    in.skipNBytes(HEADER_BYTES);
    this.name = name;
    this.loader = loader;
    this.texts = new String[in.readUnsignedShort()];
    this.first = new int[texts.length];
    this.second = new int[texts.length];
    for (int index = 1; index < texts.length; ) {
      index += readEntry(in, index);
    }
  }

  /** Reads the file of a class, without loading the class. */
  public static ClassFile of(String name, ClassLoader loader) throws ClassNotFoundException {
    try (InputStream in = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      return new ClassFile(
          name, loader, new DataInputStream(new ByteArrayInputStream(in.readAllBytes())));
    } catch (IOException e) {
      throw new ClassNotFoundException(name + " cannot be read: " + e, e);
    }
  }

  /** Returns how many indexes the entry takes. */
  private int readEntry(DataInputStream in, int index) throws IOException {
    int tag = in.readUnsignedByte();
    switch (tag) {
      case 1 -> texts[index] = in.readUTF();
      case 7 -> { // a class
        first[index] = in.readUnsignedShort();
        classes.add(index);
      }
      case 9, 10, 11 -> { // a field or a method
        readPair(in, index);
        members.add(index);
      }
      case 12 -> readPair(in, index); // a name and a descriptor
      case 8, 16 -> in.skipNBytes(2);
      case 15 -> in.skipNBytes(3);
      case 3, 4, 17, 18 -> in.skipNBytes(4);
      case 5, 6 -> {
        in.skipNBytes(8);
        return 2;
      }
      default -> throw new IOException("a constant has the unknown tag " + tag);
    }
    return 1;
  }

  private void readPair(DataInputStream in, int index) throws IOException {
    first[index] = in.readUnsignedShort();
    second[index] = in.readUnsignedShort();
  }

  /** Throws unless the class declares or calls a method of each name. */
  public void requireNames(String... methods) throws NoSuchMethodException {
    for (String method : methods) {
      if (!Arrays.asList(texts).contains(method)) {
        throw new NoSuchMethodException(method + " in " + name);
      }
    }
  }

  /**
   * Throws unless Pekko has every class, field and method that this class uses. The JVM would
   * notice a missing one only at its first use, with an error that ends the ActorSystem.
   */
  void requireLinks() throws ReflectiveOperationException {
    for (int index : classes) {
      if (classAt(index).startsWith(PEKKO)) {
        Class.forName(classAt(index), false, loader);
      }
    }
    for (int index : members) {
      String owner = classAt(first[index]);
      String member = texts[first[second[index]]];
      String descriptor = texts[second[second[index]]];
      boolean mayBeOfPekko = owner.startsWith(PEKKO) || owner.equals(name);
      if (mayBeOfPekko && !has(Class.forName(owner, false, loader), member, descriptor)) {
        throw new NoSuchMethodException(owner + "." + member + " " + descriptor);
      }
    }
  }

  private String classAt(int index) {
    return texts[first[index]].replace('/', '.');
  }

  private static boolean has(Class<?> type, String member, String descriptor) {
    if (member.equals("<init>")) {
      return Stream.of(type.getDeclaredConstructors())
          .anyMatch(it -> descriptorOf(void.class, it).equals(descriptor));
    }
    boolean isDeclared =
        descriptor.startsWith("(")
            ? Stream.of(type.getDeclaredMethods())
                .filter(it -> it.getName().equals(member))
                .anyMatch(it -> descriptorOf(it.getReturnType(), it).equals(descriptor))
            : Stream.of(type.getDeclaredFields())
                .filter(it -> it.getName().equals(member))
                .anyMatch(it -> it.getType().descriptorString().equals(descriptor));
    Class<?> parent = type.isInterface() ? Object.class : type.getSuperclass();
    return isDeclared
        || Stream.concat(Stream.ofNullable(parent), Stream.of(type.getInterfaces()))
            .anyMatch(it -> has(it, member, descriptor));
  }

  private static String descriptorOf(Class<?> result, Executable code) {
    return MethodType.methodType(result, code.getParameterTypes()).descriptorString();
  }
}
