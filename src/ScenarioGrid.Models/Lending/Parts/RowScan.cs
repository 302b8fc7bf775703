using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The progress of one tick's scan over the rows of a book, and what keepers can still do in it.</summary>
internal struct RowScan
{
    /// <summary>The current row. It has no composition before the first one.</summary>
    public RowPosition Position;

    /// <summary>The first row that has not been examined.</summary>
    public int NextRow;

    /// <summary>Paths on which keepers can liquidate the current row.</summary>
    public Mask CanLiquidate;

    /// <summary>Paths on which keepers act in this tick.</summary>
    public Mask KeepersAct;

    /// <summary>The blocks in which keepers act.</summary>
    public KeeperRounds Rounds;

    /// <summary>The race between borrowers and keepers.</summary>
    public BorrowerRace Race;

    /// <summary>Capital that keepers can spend in one round, in dollars.</summary>
    public Vec RoundCapital;

    /// <summary>Keepers' remaining capital in dollars.</summary>
    public Vec Capital;

    /// <summary>Number of liquidations that still fit into this tick's blocks.</summary>
    public Vec BlockCapacity;

    /// <summary>Number of liquidations that fit into one round.</summary>
    public Vec RoundCapacity;

    /// <summary>Gas cost of one liquidation in dollars.</summary>
    public Vec GasCost;

    /// <summary>True once the fields about keepers are set and the venues' depths are read.</summary>
    public bool IsPrepared;
}
