package io.gossip.spring.settings.reads;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the beans that call a getter in one phase of the start, and so probably keep its result. It
 * reads the byte code of the methods that Spring calls then, and of what these call in their own
 * class. Thread-safe.
 */
public final class CreationCalls {
  private static final String CONSTRUCTOR = "<init>";
  private static final Set<String> NO_READERS = Set.of(CONSTRUCTOR, "toString");
  private static final Pattern VERB = Pattern.compile("^(get|is)(?=\\p{Lu})");
  private static final Logger log = LoggerFactory.getLogger(CreationCalls.class);

  /** The call of a method, or the read of a field. */
  private record Call(String owner, String method, boolean isField) {
    Call(String owner, String method) {
      this(owner, method, false);
    }
  }

  private final ConfigurableListableBeanFactory factory;
  private final StartPhase phase;
  private final Map<String, Set<Call>> byBean = new ConcurrentHashMap<>();
  private final Map<Call, Set<Call>> inProperties = new ConcurrentHashMap<>();

  public CreationCalls(ConfigurableListableBeanFactory factory, StartPhase phase) {
    this.phase = phase;
    this.factory = factory;
  }

  /**
   * Returns the callers among the singletons that depend on a bean, or whose configuration class
   * does.
   */
  public List<String> callers(String bean, Method getter) {
    return callers(bean, call -> isOf(call, getter));
  }

  /** Returns those that read a field of a scoped bean, or call one of its getters. */
  public List<String> readersOfScoped(String target) {
    Class<?> type = factory.getType(target, false);
    if (type == null || !ScopedProxyUtils.isScopedTarget(target)) {
      return List.of();
    }
    String owner = ClassUtils.getUserClass(type).getName();
    Set<String> getters =
        Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
            .filter(each -> each.getParameterCount() == 0 && each.getReturnType() != void.class)
            .map(Method::getName)
            .filter(name -> !NO_READERS.contains(name))
            .collect(Collectors.toSet());
    Predicate<Call> isRead =
        call ->
            call.owner.equals(owner)
                && (call.isField
                    || getters.contains(call.method)
                    || VERB.matcher(call.method).find());
    return Stream.of(target, ScopedProxyUtils.getOriginalBeanName(target))
        .flatMap(name -> callers(name, isRead).stream())
        .filter(name -> !name.equals(ScopedProxyUtils.getOriginalBeanName(target)))
        .toList();
  }

  private List<String> callers(String bean, Predicate<Call> isRead) {
    return Stream.of(factory.getDependentBeans(bean))
        .flatMap(each -> Stream.concat(Stream.of(each), Stream.of(factory.getDependentBeans(each))))
        .distinct()
        .filter(each -> factory.containsSingleton(each) && factory.containsBeanDefinition(each))
        .filter(each -> byBean.computeIfAbsent(each, this::callsOf).stream().anyMatch(isRead))
        .toList();
  }

  /** Returns the name of the property of a getter or a field, in lower case. */
  public static String propertyOf(String member) {
    return VERB.matcher(member).replaceFirst("").toLowerCase(Locale.ROOT);
  }

  /** Another method of the getter's class counts if it reads the same property. */
  private boolean isOf(Call call, Method getter) {
    ClassLoader loader = factory.getBeanClassLoader();
    Class<?> owner = getter.getDeclaringClass();
    if (!ClassUtils.isPresent(call.owner, loader)
        || !owner.isAssignableFrom(ClassUtils.resolveClassName(call.owner, loader))
        || NO_READERS.contains(call.method)) {
      return false;
    }
    return call.method.equals(getter.getName())
        || inProperties
            .computeIfAbsent(
                new Call(owner.getName(), call.method), any -> callsFrom(owner, call.method))
            .stream()
            .anyMatch(
                inner ->
                    inner.owner.equals(owner.getName())
                        && propertyOf(inner.method).equals(propertyOf(getter.getName())));
  }

  private Set<Call> callsOf(String bean) {
    Set<Call> calls = new HashSet<>();
    if (phase == StartPhase.CREATION
        && factory.getMergedBeanDefinition(bean) instanceof RootBeanDefinition root
        && root.getResolvedFactoryMethod() != null) {
      Method method = root.getResolvedFactoryMethod();
      calls.addAll(callsFrom(method.getDeclaringClass(), method.getName()));
    }
    Object instance = factory.getSingleton(bean);
    if (instance != null) {
      Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(instance));
      if (phase == StartPhase.CREATION) {
        calls.addAll(callsFrom(type, CONSTRUCTOR));
      }
      phase.methodsOf(type).forEach(method -> calls.addAll(callsFrom(type, method)));
    }
    return calls;
  }

  private static Set<Call> callsFrom(Class<?> type, String first) {
    Methods methods = new Methods(type.getName());
    try (InputStream code = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      if (code != null) {
        new ClassReader(code).accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      }
    } catch (IOException e) {
      log.debug("The code of {} cannot be read", type, e);
    }
    Set<Call> found = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(first));
    while (!open.isEmpty()) {
      for (Call call : methods.callsOf(open.remove())) {
        if (found.add(call)
            && !call.isField
            && call.owner.equals(type.getName())
            && !methods.returningProxy.contains(call.method)) {
          open.add(call.method);
        }
      }
    }
    return found;
  }

  /**
   * The calls in each method of a class. What Spring calls for a new bean counts as called by the
   * constructor.
   */
  private static final class Methods extends ClassVisitor {
    private final String type;
    private final Set<String> returningProxy = new HashSet<>();
    private final Map<String, Set<Call>> calls = new HashMap<>();

    Methods(String type) {
      super(SpringAsmInfo.ASM_VERSION);
      this.type = type;
    }

    Set<Call> callsOf(String method) {
      return calls.computeIfAbsent(method, any -> new HashSet<>());
    }

    @Override
    public MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
        @Override
        public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean isVisible) {
          if (annotation.endsWith("/PostConstruct;") || annotation.endsWith("/Autowired;")) {
            callsOf(CONSTRUCTOR).add(new Call(type, name));
          } else if (annotation.endsWith("/RefreshScope;")) {
            returningProxy.add(name);
          }
          return null;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String fieldType) {
          if (opcode == Opcodes.GETFIELD) {
            callsOf(name).add(new Call(owner.replace('/', '.'), field, true));
          }
        }

        @Override
        public void visitMethodInsn(
            int opcode, String owner, String method, String types, boolean isInterface) {
          callsOf(name).add(new Call(owner.replace('/', '.'), method));
        }
      };
    }
  }
}
