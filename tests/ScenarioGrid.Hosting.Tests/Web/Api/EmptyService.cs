using System.Reflection;
using System.Runtime.CompilerServices;

namespace ScenarioGrid.Hosting.Tests.Web.Api;

/// <summary>A service that accepts every call and returns an empty value, so that only the routes can deny a request.
/// </summary>
public class EmptyService : DispatchProxy
{
    public static T Create<T>()
        where T : class => Create<T, EmptyService>();

    protected override object Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        if (targetMethod!.ReturnType.GenericTypeArguments is not [var type])
        {
            return Task.CompletedTask;
        }

        var value = type.IsArray
            ? Array.CreateInstanceFromArrayType(type, 0)
            : RuntimeHelpers.GetUninitializedObject(type);
        return typeof(Task).GetMethod(nameof(Task.FromResult))!.MakeGenericMethod(type).Invoke(null, [value])!;
    }
}
