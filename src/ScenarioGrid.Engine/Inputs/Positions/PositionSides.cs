namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The balances that a row of a file of positions states.</summary>
[Flags]
internal enum PositionSides
{
    None = 0,
    Supply = 1,
    Borrow = 2,
    Both = Supply | Borrow,
}
