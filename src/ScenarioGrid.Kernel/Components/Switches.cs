using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Reads a stress input or an inbox as a switch that is either on or off.</summary>
/// <remarks>
/// Such a lane is not a <see cref="FlagLane"/>, because it holds the sum of all shocks and pushes that act on it. For
/// example, a halt has the value 2 while both a shock and a guardian pause the same protocol.
/// </remarks>
public static class Switches
{
    /// <summary>Smallest value at which a switch is on. It lies halfway between off (0) and on (1).</summary>
    public const double Threshold = 0.5;

    /// <summary>Returns the paths of vector <paramref name="i"/> on which the switch is on.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask IsOn(this Lane<Fraction> lane, int i) => lane[i] >= Threshold;
}
