package io.gossip.applications;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Lets the JVM resolve each class, method and field that the code of this build names. An
 * application resolves one only when it reaches that line, so a start alone finds few of them.
 */
final class Linker extends ClassVisitor {

  private interface Resolution {
    Object run() throws ReflectiveOperationException;
  }

  private final ClassLoader loader;
  private final MethodHandles.Lookup caller;
  private final Set<String> failures;

  private Linker(Class<?> type, Set<String> failures) throws IllegalAccessException {
    super(Opcodes.ASM9);
    this.loader = type.getClassLoader();
    this.caller = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
    this.failures = failures;
  }

  /** Returns what the classes in some entries of a class path cannot link to, one line each. */
  static Set<String> failures(List<Path> entries, ClassPath classPath) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path entry : classPath.entries()) {
      urls.add(entry.toUri().toURL());
    }
    Set<String> failures = new TreeSet<>();
    try (URLClassLoader loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      for (Path entry : entries) {
        try (FileSystem jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry);
            Stream<Path> files = Files.walk(jar == null ? entry : jar.getPath("/"))) {
          for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
            link(new ClassReader(Files.readAllBytes(file)), loader, failures);
          }
        }
      }
    }
    return failures;
  }

  private static void link(ClassReader code, ClassLoader loader, Set<String> failures) {
    String name = code.getClassName().replace('/', '.');
    try {
      Class<?> type = Class.forName(name, false, loader);
      Stream.of(type.getMethods()) // which also makes the JVM verify the class
          .filter(method -> Modifier.isAbstract(method.getModifiers() & ~type.getModifiers()))
          .forEach(method -> failures.add(name + " does not implement " + method));
      code.accept(new Linker(type, failures), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    } catch (ReflectiveOperationException | LinkageError e) {
      failures.add(name + ": " + e);
    }
  }

  @Override
  public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
    return visible ? new Elements(descriptor) : null;
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    return new Instructions();
  }

  private void resolve(Resolution resolution) {
    try {
      resolution.run();
    } catch (ReflectiveOperationException | LinkageError | TypeNotPresentException e) {
      failures.add(caller.lookupClass().getName() + ": " + e);
    }
  }

  private Class<?> load(Type type) {
    return MethodType.fromMethodDescriptorString("()" + type.getDescriptor(), loader).returnType();
  }

  /** The compiler has checked the members of the JDK against the oldest Java. */
  private void resolveMember(String owner, String name, String descriptor, boolean isStatic) {
    if (!owner.startsWith("java/") && !owner.startsWith("[")) {
      resolve(() -> find(load(Type.getObjectType(owner)), name, descriptor, isStatic));
    }
  }

  private Object find(Class<?> owner, String name, String descriptor, boolean isStatic)
      throws ReflectiveOperationException {
    if (!descriptor.startsWith("(")) {
      Class<?> type = load(Type.getType(descriptor));
      return isStatic
          ? caller.findStaticGetter(owner, name, type)
          : caller.findGetter(owner, name, type);
    }
    MethodType type = MethodType.fromMethodDescriptorString(descriptor, loader);
    if (name.equals("<init>")) {
      return findConstructor(owner, type);
    }
    return isStatic ? caller.findStatic(owner, name, type) : caller.findVirtual(owner, name, type);
  }

  /** A look-up stands for {@code new}, so it refuses a protected constructor of the superclass. */
  private Object findConstructor(Class<?> owner, MethodType type)
      throws ReflectiveOperationException {
    if (owner.equals(caller.lookupClass().getSuperclass())) {
      Constructor<?> constructor = owner.getDeclaredConstructor(type.parameterArray());
      if (Modifier.isProtected(constructor.getModifiers())) {
        return constructor;
      }
    }
    return caller.findConstructor(owner, type);
  }

  private final class Instructions extends MethodVisitor {
    Instructions() {
      super(Opcodes.ASM9);
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
      return Linker.this.visitAnnotation(descriptor, visible);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      visitLdcInsn(Type.getObjectType(type));
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      resolveMember(
          owner, name, descriptor, opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      resolveMember(owner, name, descriptor, opcode == Opcodes.INVOKESTATIC);
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      Stream.of(arguments).forEach(this::visitLdcInsn);
    }

    @Override
    public void visitLdcInsn(Object constant) {
      if (constant instanceof Handle member) {
        boolean isStatic = member.getTag() == Opcodes.H_INVOKESTATIC;
        resolveMember(member.getOwner(), member.getName(), member.getDesc(), isStatic);
      } else if (constant instanceof Type type && type.getSort() == Type.OBJECT) {
        resolve(() -> caller.accessClass(load(type)));
      }
    }
  }

  /** The JVM silently ignores an annotation or an element that does not exist. */
  private final class Elements extends AnnotationVisitor {
    private final Type annotation;

    Elements(String descriptor) {
      super(Opcodes.ASM9);
      annotation = Type.getType(descriptor);
      resolve(() -> load(annotation));
    }

    @Override
    public void visit(String name, Object value) {
      resolveElement(name);
    }

    @Override
    public void visitEnum(String name, String descriptor, String value) {
      resolveElement(name);
      resolve(() -> load(Type.getType(descriptor)).getField(value));
    }

    @Override
    public @Nullable AnnotationVisitor visitArray(String name) {
      resolveElement(name);
      return null;
    }

    private void resolveElement(String name) {
      resolve(() -> load(annotation).getMethod(name));
    }
  }
}
