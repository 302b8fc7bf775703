using ScenarioGrid.Import.Results;

namespace ScenarioGrid.Import.Governance;

/// <summary>The figures by which a governor's starter campaign is scaled.</summary>
/// <param name="VotingTime">The time from a proposal to the end of its vote, in seconds.</param>
/// <param name="Timelock">The time from the end of a vote to execution, in seconds.</param>
/// <param name="Treasury">The dollar value that a proposal can take.</param>
/// <param name="Supply">The supply of the voting token, in whole tokens.</param>
/// <param name="TokenPrice">The dollar price of that token.</param>
internal sealed record GovernorFigures(
    long VotingTime, long Timelock, double Treasury, double Supply, double TokenPrice);

/// <summary>The starter campaign for a governor, which tests timelocks and a veto against bought votes.</summary>
internal static class GovernorCampaign
{
    private const long Day = TimeSpan.SecondsPerDay;

    /// <summary>The share of the token's supply that is in pools, and that is traded each day (assumed).</summary>
    private const double TradedShare = 0.02;

    /// <summary>The tolerated expected loss as a share of the treasury (assumed).</summary>
    private const double LimitShare = 0.02;

    private static readonly long[] AddedTimelocks = [0, 2 * Day, 7 * Day, 14 * Day];

    public static string Format(string symbol, GovernorFigures figures)
    {
        var timelocks = AddedTimelocks.Select(added => Math.Min(figures.Timelock + added, GovernorImporter.MaxPeriod))
            .Distinct().ToArray();
        var sweep = string.Join(", ", timelocks.Select(ValueText.Duration));
        var horizon = ((figures.VotingTime + timelocks[^1]) / Day + 7) * Day;
        var maxDecisionTime = ValueText.Duration(((2 * figures.VotingTime + timelocks[^1]) / Day + 1) * Day);

        // Ticks that suit a proposal of a few hours would make the weeks of the longest timelock too slow to simulate.
        var ticks = figures.VotingTime + figures.Timelock < Day ? "\n  tick: 1h\n  stressTick: 1h" : "";

        // The bounds are those of the parameters.
        var capitalisation = figures.Supply * figures.TokenPrice;
        var liquidity = ValueText.Dollars(Math.Clamp(TradedShare * capitalisation, 1e3, 1e11));
        var budget = ValueText.Dollars(Math.Min(capitalisation, 1e11));
        var volume = ValueText.Number(Math.Clamp(TradedShare * figures.Supply, 1, 1e15));
        return $$"""
            {{StarterText.Header}}
            campaign: governor
            description: >-
              Can an attacker take the treasury with bought or bribed votes of {{symbol}}, and would a longer timelock
              or a veto by 4 of 8 guardians prevent it? The turnout, the price of a vote and the absence of a veto
              today are ASSUMED.
            include: [{{ImportFiles.Instances}}]
            seed: 1
            paths: 512
            scenario:
              horizon: {{ValueText.Duration(horizon)}}{{ticks}}
              instances:
                # A market from 'scenariogrid calibrate' can replace this one.
                token: {kind: gbm-market, spot: {{ValueText.Exact(figures.TokenPrice)}} USD, volatility: 80 %/yr}
                # This venue represents all exchanges together. It holds 2 % of the token's market value.
                exchange: {kind: constant-product-venue, market: token, liquidity: {{liquidity}}, liquiditySpeed: 0 /yr}
                dao:
                  vetoThreshold: 4
                  detectionTime: 1d
                  turnoutSpread: 0.44  # REPLACE: the standard deviation of the log of recent turnouts
              stress:
                # The budget is the market value of all tokens, so only the profit limits the attack.
                - {name: buyer, at: 1h, attack: vote-buying, governance: dao, market: token, venue: exchange,
                   source: bribed, bribe: 6 %, budget: {{budget}}, dailyVolume: {{volume}} token}
            sweep:
              dao.timelock: [{{sweep}}]
              dao.guardians: [0, 8]
            current: {dao.timelock: {{ValueText.Duration(figures.Timelock)}}, dao.guardians: 0}
            uncertainties:
              dao.detectionTime: [2d]
            objectives:
              decision-time: minimise dao.decisionTime.mean
              loss: {report: dao.stolen.mean}
            limits:
              - dao.isCaptured.prob < 2 %
              - dao.stolen.mean < {{ValueText.Dollars(LimitShare * figures.Treasury)}}  # 2 % of the treasury
              - dao.quorumProbability.mean > 75 %  # Honest proposals must still reach the quorum.
              - dao.decisionTime.mean < {{maxDecisionTime}}  # two votes and the longest timelock above
            """;
    }
}
