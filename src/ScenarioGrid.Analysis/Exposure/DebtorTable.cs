using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The accounts of a book that have debt, in flat arrays for evaluation under many changes.</summary>
/// <remarks>Each account is valued with the arithmetic of <see cref="PositionBook.Evaluate"/>. A change skips only the
/// accounts that are healthy at the start and hold none of the changed assets.</remarks>
internal sealed class DebtorTable
{
    private readonly double[] _prices;
    private readonly Entry[] _entries;

    /// <summary>The index of each debtor's first entry, followed by the number of entries.</summary>
    private readonly List<int> _starts = [0];

    private readonly List<int>[] _debtorsByAsset;
    private readonly List<int> _liquidatableAtStart = [];

    public DebtorTable(PositionBook book)
    {
        _prices = book.GetPrices();
        _debtorsByAsset = [.. book.Assets.Select(_ => new List<int>())];
        _entries = new Entry[book.Accounts.Sum(account => account.Holdings.Count)];
        foreach (var account in book.Accounts)
        {
            if (book.Evaluate(account, _prices) is { Debt: > 0 } value)
            {
                Add(book, account, value.IsLiquidatable);
            }
        }
    }

    /// <summary>Returns whether any debtor supplies or borrows an asset.</summary>
    public bool IsHeld(int asset) => _debtorsByAsset[asset].Count > 0;

    /// <summary>Computes the debt at risk when the prices of some assets move together.</summary>
    public RiskCurve MovePrices(string name, IReadOnlyList<int> assets, IReadOnlyList<double> moves)
    {
        var noCuts = new double[_prices.Length];
        var states = moves.Select(move => new State(Change(_prices, assets, price => price * (1 + move)), noCuts));
        return new RiskCurve(name, moves, Evaluate(assets, [.. states]));
    }

    /// <summary>Computes the debt at risk when the thresholds of all positions in some assets are lowered.</summary>
    public RiskCurve CutThresholds(string name, IReadOnlyList<int> assets, IReadOnlyList<double> cuts)
    {
        var noCuts = new double[_prices.Length];
        var states = cuts.Select(cut => new State(_prices, Change(noCuts, assets, _ => cut)));
        return new RiskCurve(name, cuts, Evaluate(assets, [.. states]));
    }

    private static double[] Change(double[] values, IReadOnlyList<int> assets, Func<double, double> change)
    {
        double[] changed = [.. values];
        foreach (var asset in assets)
        {
            changed[asset] = change(values[asset]);
        }

        return changed;
    }

    private static AccountValue Evaluate(ReadOnlySpan<Entry> entries, State state)
    {
        var collateral = 0.0;
        var pledged = 0.0;
        var limit = 0.0;
        var debt = 0.0;
        foreach (ref readonly var entry in entries)
        {
            var supplied = entry.Supplied * state.Prices[entry.Asset];
            collateral += supplied;
            pledged += entry.IsPledged ? supplied : 0;
            limit += supplied * Math.Max(entry.Threshold - state.Cuts[entry.Asset], 0);
            debt += entry.Borrowed * state.Prices[entry.Asset];
        }

        return new AccountValue(collateral, limit, debt) { Pledged = pledged };
    }

    private void Add(PositionBook book, BookAccount account, bool isLiquidatable)
    {
        var debtor = _starts.Count - 1;
        var next = _starts[debtor];
        for (var index = 0; index < account.Holdings.Count; index++)
        {
            var holding = account.Holdings[index];
            var isPledged = book.Assets[holding.Asset].IsPledged(holding.Threshold);
            _entries[next++] =
                new Entry(holding.Asset, isPledged, holding.Supplied, holding.Borrowed, book.GetThreshold(holding));
            _debtorsByAsset[holding.Asset].Add(debtor);
        }

        _starts.Add(next);
        if (isLiquidatable)
        {
            _liquidatableAtStart.Add(debtor);
        }
    }

    private DebtAtRisk[] Evaluate(IReadOnlyList<int> changedAssets, State[] states)
    {
        var isAffected = new bool[_starts.Count - 1];
        foreach (var debtors in changedAssets.Select(asset => _debtorsByAsset[asset]).Append(_liquidatableAtStart))
        {
            debtors.ForEach(debtor => isAffected[debtor] = true);
        }

        var risks = new DebtAtRisk[states.Length];
        for (var debtor = 0; debtor < isAffected.Length; debtor++)
        {
            if (!isAffected[debtor])
            {
                continue;
            }

            var entries = _entries.AsSpan(_starts[debtor].._starts[debtor + 1]);
            for (var state = 0; state < states.Length; state++)
            {
                risks[state] = risks[state].Add(Evaluate(entries, states[state]));
            }
        }

        return risks;
    }

    private readonly record struct Entry(int Asset, bool IsPledged, double Supplied, double Borrowed, double Threshold);

    /// <summary>The price of each asset, and the amount by which its thresholds are lowered.</summary>
    private readonly record struct State(double[] Prices, double[] Cuts);
}
