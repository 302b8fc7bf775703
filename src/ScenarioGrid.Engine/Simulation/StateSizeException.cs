using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The refusal to allocate a state that exceeds <see cref="WorkBudget.MaxStateBytes"/>.</summary>
/// <remarks>It depends on the machine. Like any shortage of memory, it must not become the result of a cell.</remarks>
internal sealed class StateSizeException : OutOfMemoryException
{
    private const double Mebibyte = 1 << 20;

    private StateSizeException(string message, string largest)
        : base(message) => Largest = largest;

    /// <summary>The name of the instance with the largest state.</summary>
    public string Largest { get; }

    /// <summary>Throws if the lanes of some instances are too large even for one vector of paths.</summary>
    /// <param name="instances">The instances, whose components have been created.</param>
    public static void ThrowIfTooLarge(Instance[] instances)
    {
        var bytes = instances.Sum(instance => instance.CountBytes(Vec.MaxWidth));
        if (bytes <= WorkBudget.MaxStateBytes)
        {
            return;
        }

        var largest = instances.MaxBy(instance => instance.CountBytes(Vec.MaxWidth))!.Name;
        var needed = Math.Ceiling(bytes / Mebibyte);
        var allowed = Math.Floor(WorkBudget.MaxStateBytes / Mebibyte);
        throw new StateSizeException(
            $"the state of the instances needs {needed} MiB for {Vec.MaxWidth} paths, but may use {allowed} MiB here; "
            + $"{largest} has the largest, so shorten the windows and delays of such instances, use fewer of them, or "
            + "give the process more memory",
            largest);
    }
}
