using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>A change of one term of a market, in base units. A missing cap or tier is infinite.</summary>
/// <param name="Setting">The term.</param>
/// <param name="Current">Its value in the file of markets.</param>
/// <param name="Proposed">Its new value.</param>
public sealed record MarketChange(MarketSetting Setting, double Current, double Proposed)
{
    /// <summary>True if the change allows more leverage or more open interest.</summary>
    public bool Loosens => Setting.IsRate ? Proposed < Current : Proposed > Current;

    /// <summary>True if the market had no cap. The new one is filled, like a higher cap.</summary>
    public bool AddsCap => Setting.Term == MarketTerm.OpenInterestCap && Current is Quantity.None;
}

/// <summary>The book of an exchange before and after changes of its margins, tiers and caps.</summary>
/// <param name="Current">The book as its files state it.</param>
/// <param name="Proposed">The same accounts under the new terms.</param>
/// <param name="Changes">At least one change.</param>
public sealed record MarginProposal(MarginBook Current, MarginBook Proposed, IReadOnlyList<MarketChange> Changes)
{
    /// <summary>The indices of the markets whose terms change.</summary>
    public IEnumerable<int> Markets =>
        Changes.Select(change => Current.IndexOfMarket(change.Setting.Market)).Distinct();

    /// <summary>Returns the accounts that the changes make liquidatable before any price moves.</summary>
    public MarginRisk FindLiquidatableAtOnce() =>
        MarginRisk.Compute(Proposed with { Accounts = [.. Current.FindNewlyLiquidatable(Proposed)] });

    /// <summary>Parses changes such as <c>BTC.initialMargin=5%</c> or <c>BTC.tier2.start=100M</c>.</summary>
    /// <exception cref="FormatException">A change is invalid, is given twice or has no effect.</exception>
    public static MarginProposal Parse(MarginBook book, IEnumerable<string> texts)
    {
        ArgumentNullException.ThrowIfNull(book);
        var changes = texts.Select(text => ParseChange(book, text)).ToList();
        if (changes.CountBy(change => change.Setting).FirstOrDefault(count => count.Value > 1).Key is { } repeated)
        {
            throw new FormatException($"sets {repeated.Market}.{repeated.TermName} twice; remove one of them");
        }

        // A proposal may restate some values, as in a whole table of tiers.
        var effective = changes.FindAll(change => change.Proposed != change.Current);
        if (effective.Count == 0)
        {
            throw new FormatException("states only the values of the file of markets; give a new value");
        }

        var byMarket = effective.ToLookup(change => change.Setting.Market);
        var markets = book.Markets.Select(market => Apply(market, [.. byMarket[market.Name]]));
        return new MarginProposal(book, book with { Markets = [.. markets] }, effective);
    }

    private static MarginMarket Apply(MarginMarket market, MarketChange[] changes)
    {
        if (changes.Length == 0)
        {
            return market;
        }

        var values = changes.ToDictionary(change => change.Setting, change => change.Proposed);
        var changed = MarketSetting.Apply(market, values);
        var error = MarketSetting.FindAbsentTier(market, values.Keys)?.Message ?? changed.FindInvalidTier()?.Message;
        return error is null ? changed : throw new FormatException($"is not possible: {error}");
    }

    private static MarketChange ParseChange(MarginBook book, string text)
    {
        FormatException Fail(string reason) => new($"{Diagnostic.Quote(text)}: {reason}");
        if (text.Split('=', 2, StringSplitOptions.TrimEntries) is not [var name, { Length: > 0 } value])
        {
            throw Fail("write MARKET.TERM=VALUE, such as BTC.initialMargin=5%");
        }

        var market = book.Markets.Where(known => name.StartsWith($"{known.Name}.", StringComparison.Ordinal))
            .MaxBy(known => known.Name.Length);
        if (market is null)
        {
            var typed = name.Split('.')[0];
            var suggestion = Suggestion.Text(typed, book.Markets.Select(known => known.Name));
            throw Fail($"unknown market {Diagnostic.Quote(typed)}{suggestion}; list it in the file of markets");
        }

        var term = name[(market.Name.Length + 1)..].Replace("tier1.", "", StringComparison.Ordinal);
        var setting = MarketSetting.List(market.Name).FirstOrDefault(known => known.TermName == term)
            ?? throw Fail("the terms are initialMargin, maintenanceMargin and openInterestCap, and for later tiers "
                + "tier2.start, tier2.initialMargin and tier2.maintenanceMargin");
        var proposed = setting.IsRate
            ? ParseRate(value) ?? throw Fail("give a margin from 0.01% to 100%, such as 5% or 0.05")
            : ParseAmount(value) ?? throw Fail("give an amount in dollars, such as 40M, or none");
        return new MarketChange(setting, setting.GetValue(market), proposed);
    }

    private static double? ParseRate(string text)
    {
        var rate = text.EndsWith('%') ? Amount.Parse(text[..^1].TrimEnd() + "e-2") : Amount.Parse(text);
        return rate is >= MarketSetting.MinRate and <= 1 ? rate : null;
    }

    private static double? ParseAmount(string text)
    {
        var amount = Amount.Parse(text.EndsWith("USD", StringComparison.Ordinal) ? text[..^3].TrimEnd() : text);
        var inRange = amount is >= 0 and <= MarketSetting.MaxAmount ? amount : null;
        return text == Quantity.NoneText ? Quantity.None : inRange;
    }
}
