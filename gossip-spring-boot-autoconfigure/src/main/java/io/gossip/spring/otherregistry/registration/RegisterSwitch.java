package io.gossip.spring.otherregistry.registration;

import java.lang.reflect.Method;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The getter with which a client's bean of settings tells whether the client registers. */
record RegisterSwitch(String type, String getter) {

  boolean isOff(BeanFactory beans) {
    if (!ClassUtils.isPresent(type, null)) {
      return false;
    }
    Class<?> settings = ClassUtils.resolveClassName(type, null);
    Object bean = beans.getBeanProvider(settings).getIfUnique();
    Method method = ClassUtils.getMethodIfAvailable(settings, getter);
    return bean != null
        && method != null
        && Boolean.FALSE.equals(ReflectionUtils.invokeMethod(method, bean));
  }
}
