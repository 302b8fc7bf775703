using System.Reflection;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>A store proxy that reports its calls.</summary>
public class SpyStore : DispatchProxy
{
    /// <summary>A callback that runs before every call. If it throws, the call fails with that exception.</summary>
    public Action<string, object?[]> OnCall { get; set; } = (_, _) => { };

    public IJobStore Inner { get; set; } = null!;

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        OnCall(targetMethod!.Name, args!);
        return targetMethod.Invoke(Inner, args);
    }
}
