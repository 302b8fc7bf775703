namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A row of a book with several assets, valued at this tick's prices. Values are in dollars.</summary>
internal struct RowPosition
{
    /// <summary>Index of the row.</summary>
    public int Index;

    /// <summary>Initial composition of the row.</summary>
    public BookRow Row;

    /// <summary>The initial holdings with interest, less any that liquidations have removed one by one.</summary>
    public PathLeg[] Legs;

    /// <summary>Paths on which the row must be examined in this tick. Nothing changes on the others.</summary>
    public Mask IsDue;

    /// <summary>Multiple of the legs' collateral that is pledged.</summary>
    public Vec CollateralShare;

    /// <summary>Multiple of the legs' debt that is owed.</summary>
    public Vec DebtShare;

    /// <summary>Oracle value of the legs' collateral.</summary>
    public Vec UnitValue;

    /// <summary>Debt above which the legs' collateral is liquidatable.</summary>
    public Vec UnitLimit;

    /// <summary>Oracle value of the legs' debt.</summary>
    public Vec UnitDebt;

    /// <summary>Debt below which a row is left alone. Halving a debt would otherwise never end.</summary>
    public const double MinDebt = 1;

    /// <summary>Oracle value of the collateral.</summary>
    public readonly Vec Value => CollateralShare * UnitValue;

    /// <summary>Debt above which the row is liquidatable.</summary>
    public readonly Vec Limit => CollateralShare * UnitLimit;

    /// <summary>Oracle value of the debt.</summary>
    public readonly Vec Debt => DebtShare * UnitDebt;

    /// <summary>Paths on which the row has both collateral and debt.</summary>
    public readonly Mask IsActive => (Value > 0) & (Debt > MinDebt);

    /// <summary>Paths on which the row is due and its health factor is below 1.</summary>
    public readonly Mask IsLiquidatable => IsDue & IsActive & (Limit < Debt);
}
