using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Options;

/// <summary>A margin term of an options exchange.</summary>
/// <param name="Parameter">The parameter of the kind portfolio-margin.</param>
/// <param name="Today">Today's value.</param>
/// <param name="Proposed">The proposed value, which equals today's if there is no change.</param>
/// <param name="IsStated">True if the user gave today's value, and false if it is the default.</param>
public sealed record MarginTerm(ParameterInfo Parameter, double Today, double Proposed, bool IsStated)
{
    internal bool IsChanged => Today != Proposed;

    internal string Format(double value) => Parameter.Choices?[(int)value] ?? Percent(value);
}

/// <summary>The campaign that tests an options exchange's margin, and any change of it, on its accounts.</summary>
/// <param name="files">The accounts and their files.</param>
/// <param name="terms">The terms that differ from the defaults, today or in the proposal.</param>
/// <param name="depth">The depth of the underlying that the user gives, or null.</param>
public sealed class OptionExchangeStarter(DeskFiles files, IReadOnlyList<MarginTerm> terms, StarterDepth? depth)
{
    /// <summary>The insurance fund as a share of the notional value of all long positions (assumed).</summary>
    private const double FundShare = 0.01;

    /// <summary>The share of all positions that a new margin may make liquidatable at once (assumed).</summary>
    private const double LiquidatedShare = 0.01;

    private readonly List<MarginTerm> _changes = [.. terms.Where(term => term.IsChanged)];
    private readonly double _notional = files.Book.Combine(market: 0).Notional;

    /// <summary>The fund. Half of the notional value of all positions is long.</summary>
    private string Fund => Dollars(FundShare * _notional / 2);

    /// <summary>The size of the instant moves (assumed).</summary>
    private string Gap => Percent(files.IsMajor ? 0.2 : 0.4);

    /// <summary>Returns the YAML.</summary>
    public string Format() => (FormatScenario() + FormatProposal() + FormatQuestion()).ReplaceLineEndings("\n");

    private string FormatScenario()
    {
        var subject = _changes.Count > 0 ? "the proposed margin" : "today's margin";
        var assumedDepth = files.IsMajor ? "100M" : "5M";
        var venueDepth = depth is null
            ? $"depthAt2Percent: {assumedDepth} USD}}  # ASSUMED: where liquidators hedge"
            : $"{depth.Format(files.Market.Spot)}}}";
        var missing = depth is null && !files.IsMajor
            ? $"\nmissing:  # State it, then delete these lines.\n  - the depth of {files.Market.Name}"
            : "";
        var stated = terms.Where(term => !term.IsChanged)
            .Select(term => $"\n      {term.Parameter.Name}: {term.Format(term.Today)}");
        var adapts = _changes.Count > 0
            ? "\n      tradersAdapt: true  # Traders use a lower margin, and meet a higher one."
            : "";
        var spot = ExactDollars(files.Market.Spot);
        var volatility = Percent(Math.Round(files.Volatility, 3));
        var assetClass = files.IsMajor ? "major" : "long-tail";
        return $$"""
            # yaml-language-server: $schema=scenariogrid.schema.json
            # Replace the values that are marked ASSUMED. Terms that are not listed are Derive's.
            version: 1
            campaign: options-exchange
            draft: true  # Delete this line when the values are your own.{{missing}}
            description: >-
              Under {{subject}}, does the insurance fund cover an instant move of {{files.Market.Name}} in either
              direction? The two largest accounts on each side first withdraw all that they may. No account hedges.
            paths: 80
            scenario:
              horizon: 1h
              tick: 1m
              instances:
                underlying:
                  kind: gbm-market
                  spot: {{spot}}
                  volatility: {{volatility}}/yr  # the quote nearest to 30 days
                  assetClass: {{assetClass}}  # ASSUMED
                venue: {kind: aggregator-venue, market: underlying, {{venueDepth}}
                feed: {kind: push-feed, market: underlying, heartbeat: 3s, latency: 1s}  # ASSUMED
                surface: {kind: volatility-surface, market: underlying, interval: 1m, quotes: {{files.Quotes}}}
                exchange:
                  kind: portfolio-margin
                  oracle: feed
                  surface: surface
                  router: venue
                  positions: {{files.Positions}}{{string.Concat(stated)}}
                  initialInsuranceFund: {{Fund}}  # ASSUMED: {{Percent(FundShare)}} of the open interest
                  withdrawingAccounts: 2  # Clearing houses test their fund against the two largest.{{adapts}}
              stress:  # ASSUMED. The move is instant, because auctions finish during a slow one.
                - {name: gap, at: 1m, shock: price-jump, market: underlying, size: -{{Gap}}, fall: 0s}
            uncertainties:  # stress cases, in which the limits must hold too
              cases:
                - {gap.size: +{{Gap}}}

            """;
    }

    private string FormatProposal()
    {
        string FormatValues(Func<MarginTerm, double> getValue) =>
            FlowMap(_changes.Select(term => $"exchange.{term.Parameter.Name}: {term.Format(getValue(term))}"));

        var mark = _changes.TrueForAll(term => term.IsStated) ? "" : "  # ASSUMED: Derive's terms";
        return _changes.Count == 0 ? "" : $"""
            current: {FormatValues(term => term.Today)}{mark}
            presets:
              proposal: {FormatValues(term => term.Proposed)}

            """;
    }

    private string FormatQuestion()
    {
        var liquidatable = $"\n  - exchange.liquidatableAtStart.mean < {Dollars(LiquidatedShare * _notional)}  "
            + $"# ASSUMED: {Percent(LiquidatedShare)} of all positions";
        return $$"""
            objectives:
              margin: minimise exchange.requiredMargin.mean
            limits:
              - exchange.badDebt.p95 < {{Fund}}  # ASSUMED: the initial insurance fund{{liquidatable}}

            """;
    }
}
