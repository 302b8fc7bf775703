using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Starters.Perpetuals;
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
    /// <summary>The setting by which the largest accounts first withdraw all that they may.</summary>
    internal const string Withdrawals = "withdrawingAccounts: 2";

    /// <summary>The share of all positions that a new margin may make liquidatable at once (assumed).</summary>
    private const double LiquidatedShare = 0.01;

    private readonly List<MarginTerm> _changes = [.. terms.Where(term => term.IsChanged)];
    private readonly double _notional = files.Book.Combine(market: 0).Notional;

    /// <summary>The fund. Half of the notional value of all positions is long.</summary>
    private double Fund => QuantityFormat.Rounded(ExchangeLimits.FundShare * _notional / 2, 2);

    /// <summary>The size of the instant moves (assumed).</summary>
    private string Gap => Percent(ExchangeFactor.GetMove(files.IsMajor));

    /// <summary>Returns the YAML.</summary>
    public string Format()
    {
        var subject = _changes.Count > 0 ? "the proposed margin" : "today's margin";
        var description = $"Under {subject}, does the insurance fund cover an instant move of {files.Market.Name} in "
            + "either direction? The two largest accounts on each side first withdraw all that they may. "
            + "No account hedges.";
        var writer = new CampaignWriter("options-exchange", description)
        {
            Paths = 80,
            Horizon = "1h",
            Tick = "1m",
            Advice = { "Terms that are not listed are Derive's." },
        };
        if (depth is null && !files.IsMajor)
        {
            writer.Missing.Add(new MissingFact($"the depth of {files.Market.Name}", "State it in the venue."));
        }

        writer.Instances.Add(FormatInstances());
        writer.Stress.Add("# The move is instant, because auctions finish during a slow one.");
        writer.Stress.Add($"- {{name: gap, at: 1m, shock: price-jump, market: underlying, size: -{Gap}, fall: 0s}}");
        writer.StressCases.Add($"- {{gap.size: +{Gap}}}");
        writer.Objectives.Add("margin: minimise exchange.requiredMargin.mean");
        writer.Limits.Add(new ExchangeLimits("exchange", _notional / 2).LimitBadDebt(Fund));
        AddProposal(writer);
        return writer.Format();
    }

    private string FormatInstances()
    {
        var assumedDepth = files.IsMajor ? "100M" : "5M";
        var venueDepth = depth is null
            ? $"depthAt2Percent: {assumedDepth} USD}}  # ASSUMED: where liquidators hedge"
            : $"{depth.Format(files.Market.Spot)}}}";
        var stated = terms.Where(term => !term.IsChanged)
            .Select(term => $"\n  {term.Parameter.Name}: {term.Format(term.Today)}");
        var adapts = _changes.Count > 0
            ? "\n  tradersAdapt: true  # Traders use a lower margin, and meet a higher one."
            : "";
        var volatility = Percent(Math.Round(files.Volatility, 3));
        var fundShare = Percent(ExchangeLimits.FundShare);
        return $$"""
            underlying:
              kind: gbm-market
              spot: {{ExactDollars(files.Market.Spot)}}
              volatility: {{volatility}}/yr  # the quote nearest to 30 days
              assetClass: {{(files.IsMajor ? "major" : "long-tail")}}  # ASSUMED
            venue: {kind: aggregator-venue, market: underlying, {{venueDepth}}
            feed: {{ExchangeInstances.FormatFeed("underlying")}}
            surface: {kind: volatility-surface, market: underlying, interval: 1m, quotes: {{files.Quotes}}}
            exchange:
              kind: portfolio-margin
              oracle: feed
              surface: surface
              router: venue
              positions: {{files.Positions}}{{string.Concat(stated)}}
              initialInsuranceFund: {{Dollars(Fund)}}  # ASSUMED: {{fundShare}} of the open interest
              {{Withdrawals}}  # Clearing houses test their fund against the two largest.{{adapts}}
            """;
    }

    private void AddProposal(CampaignWriter writer)
    {
        IEnumerable<string> FormatValues(Func<MarginTerm, double> getValue) =>
            _changes.Select(term => $"exchange.{term.Parameter.Name}: {term.Format(getValue(term))}");

        if (_changes.Count > 0)
        {
            var mark = _changes.TrueForAll(term => term.IsStated) ? "" : "  # ASSUMED: Derive's terms";
            writer.AddProposal(FormatValues(term => term.Today), FormatValues(term => term.Proposed), mark);
        }

        var origin = $"ASSUMED: {Percent(LiquidatedShare)} of all positions";
        var bound = $"< {Dollars(LiquidatedShare * _notional)}";
        writer.Limits.Add(new StarterLimit("exchange.liquidatableAtStart.mean", bound, origin));
    }
}
