using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <inheritdoc cref="LaneList"/>
public sealed class LaneList<TUnit> : LaneList
    where TUnit : IUnit
{
    private Lane<TUnit>[] _lanes = [];

    internal LaneList(
        LaneKind kind, double initial, string route, double? fallback, int rows,
        Aggregation aggregation = Aggregation.None)
        : base(kind, initial, route, fallback, rows, aggregation)
    {
    }

    public override UnitInfo Unit => TUnit.Info;

    public override int Count => _lanes.Length;

    /// <summary>Returns the lane at an index.</summary>
    public Lane<TUnit> this[int index] => _lanes[index];

    public override void Resize(int count)
    {
        _lanes = new Lane<TUnit>[count];
        for (var i = 0; i < count; i++)
        {
            _lanes[i] = new Lane<TUnit>(Kind, Initial, Rows, Route, Fallback, Aggregation);
        }
    }

    public override Lane At(int index) => _lanes[index];
}
