using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.TestPlugin;

/// <summary>Permanent doubling of a reserve fund's exposure.</summary>
[Shock("exposure-surge", "fund", "exposureMultiple")]
public sealed class ExposureSurge : Shock
{
    public override double ValueAt(double seconds, double severity) => 1 + severity;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [];
}
