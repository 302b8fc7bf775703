using System.Collections.ObjectModel;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>Settings for a kind whose defaults leave a mechanism idle, such as a limit that is off.</summary>
public sealed record ConvergenceSetup
{
    /// <summary>
    /// Parameter values by name, in base units. A choice is given by its index and a switch as 0 or 1. The check does
    /// not vary the choices and switches that are set here.
    /// </summary>
    public IReadOnlyDictionary<string, double> Parameters { get; init; } = ReadOnlyDictionary<string, double>.Empty;

    /// <summary>Values that inputs have without stress, by route, such as "venue.reserveQuote".</summary>
    public IReadOnlyDictionary<string, double> Inputs { get; init; } = ReadOnlyDictionary<string, double>.Empty;

    /// <summary>
    /// The longest tick to check, in seconds. The horizon is 80 such ticks, so this bounds the cost of a kind that
    /// divides long ticks into short steps. It is no substitute for <see cref="Component.GetTickLimits"/>.
    /// </summary>
    public double LongestTick { get; init; } = double.MaxValue;
}
