using System.Reflection;
using System.Runtime.CompilerServices;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Reads properties that hold lanes and parts, faster than reflection and without compiling code.</summary>
internal static class PropertyGetter
{
    private static readonly ConditionalWeakTable<PropertyInfo, Func<object, object>> Getters = [];

    private static readonly MethodInfo BindMethod =
        typeof(PropertyGetter).GetMethod(nameof(Bind), BindingFlags.NonPublic | BindingFlags.Static)!;

    /// <summary>Returns the getter of an instance property of a class, whose value is a reference.</summary>
    public static Func<object, object> Get(PropertyInfo property) => Getters.GetValue(property, Create);

    private static Func<object, object> Create(PropertyInfo property) =>
        (Func<object, object>)BindMethod.MakeGenericMethod(property.DeclaringType!).Invoke(null, [property.GetMethod])!;

    private static Func<object, object> Bind<TOwner>(MethodInfo method)
        where TOwner : class
    {
        var get = method.CreateDelegate<Func<TOwner, object>>();
        return owner => get((TOwner)owner);
    }
}
