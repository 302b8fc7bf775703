using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Perpetuals;

/// <summary>The limits on the losses of an exchange's insurance fund, its backstop vault and its traders.</summary>
/// <param name="exchange">The name of its instance.</param>
/// <param name="size">The larger side of its open interest, in dollars.</param>
internal sealed class ExchangeLimits(string exchange, double size)
{
    /// <summary>The usual insurance fund as a share of the open interest (assumed).</summary>
    public const double FundShare = 0.01;

    /// <summary>The share of its equity that the backstop vault may lose.</summary>
    private const double BackstopLossShare = 0.2;

    /// <summary>The share of the open interest that other traders may lose.</summary>
    private const double TradersLossShare = 0.001;

    /// <summary>The measures of the losses that an exchange can pass on to its traders.</summary>
    public static IReadOnlyList<string> LossesPassedOn { get; } = ["adlLoss", "socialisedLoss", "unpaidLoss"];

    /// <summary>Returns the limit on bad debt, which an insurance fund must cover if there is one.</summary>
    public StarterLimit LimitBadDebt(double fund) => fund > 0
        ? new($"{exchange}.badDebt.p95", $"< {StatedDollars(fund)}", "ASSUMED: the initial insurance fund")
        : LimitShare($"{exchange}.badDebt", FundShare);

    public StarterLimit LimitBackstopLoss(double backstop) => new(
        $"{exchange}.backstopLoss.p95", $"< {Dollars(BackstopLossShare * backstop)}",
        $"ASSUMED: {Percent(BackstopLossShare)} of the vault");

    /// <summary>Adds the sum of the losses that reach other traders, and a limit on it.</summary>
    public void AddLossPassedOn(CampaignWriter writer, string sum, IEnumerable<string> losses)
    {
        writer.Measures.Add($"{sum}: {string.Join(" + ", losses.Select(loss => $"{exchange}.{loss}"))}");
        writer.Limits.Add(LimitShare(sum, TradersLossShare));
    }

    private StarterLimit LimitShare(string measure, double share) =>
        new($"{measure}.p95", $"< {Dollars(share * size)}", $"ASSUMED: {Percent(share)} of the open interest");
}
