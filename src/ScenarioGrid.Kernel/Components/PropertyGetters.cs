using System.Reflection;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The getters of a chain of properties that hold parts and lanes. They are faster than reflection.</summary>
/// <param name="chain">Instance properties of classes, whose values are references.</param>
internal sealed class PropertyGetters(IReadOnlyList<PropertyInfo> chain)
{
    private static readonly MethodInfo BindMethod =
        typeof(PropertyGetters).GetMethod(nameof(Bind), BindingFlags.NonPublic | BindingFlags.Static)!;

    /// <summary>The getter of each property. They are created late, because most commands read no port.</summary>
    [field: NonSerialized]
    public Func<object, object>[] All => field ??= [.. chain.Select(Create)];

    private static Func<object, object> Create(PropertyInfo property) =>
        (Func<object, object>)BindMethod.MakeGenericMethod(property.DeclaringType!).Invoke(null, [property.GetMethod])!;

    private static Func<object, object> Bind<TOwner>(MethodInfo method)
        where TOwner : class
    {
        var get = method.CreateDelegate<Func<TOwner, object>>();
        return owner => get((TOwner)owner);
    }
}
