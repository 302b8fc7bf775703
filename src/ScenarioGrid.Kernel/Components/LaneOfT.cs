using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <inheritdoc cref="Lane"/>
public sealed class Lane<TUnit> : Lane
    where TUnit : IUnit
{
    internal Lane(LaneKind kind, double initial, int rows, string? route, double? fallback, Aggregation aggregation)
        : base(kind, initial, rows, route, fallback, aggregation)
    {
    }

    public override UnitInfo Unit => TUnit.Info;
}
