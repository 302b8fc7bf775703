namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The assets of a row that take part in a liquidation on each path, in the order of the row.</summary>
/// <param name="capacity">The largest number of assets in a row.</param>
internal sealed class HoldingSelection(int capacity)
{
    /// <summary>For each asset, the paths on which it is seized.</summary>
    public Mask[] Collaterals { get; } = [.. Enumerable.Repeat<Mask>(true, capacity)];

    /// <summary>For each asset, the paths on which its debt is closed.</summary>
    public Mask[] Debts { get; } = [.. Enumerable.Repeat<Mask>(true, capacity)];

    /// <summary>Replaces the selection with one collateral and one debt on some paths.</summary>
    public void SelectPair(int collateral, int debt, Mask paths, int assetCount)
    {
        for (var asset = 0; asset < assetCount; asset++)
        {
            Collaterals[asset] = asset == collateral ? Collaterals[asset] | paths : Collaterals[asset] & !paths;
            Debts[asset] = asset == debt ? Debts[asset] | paths : Debts[asset] & !paths;
        }
    }

    /// <summary>Selects all assets on some paths, and none on the others.</summary>
    public void Reset(Mask paths, int assetCount)
    {
        Collaterals.AsSpan(0, assetCount).Fill(paths);
        Debts.AsSpan(0, assetCount).Fill(paths);
    }
}
