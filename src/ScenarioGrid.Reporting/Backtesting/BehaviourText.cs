using System.Globalization;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Backtesting;

/// <summary>The tables, warnings and YAML that describe fitted borrower behaviour.</summary>
public sealed class BehaviourText(BehaviourFit fit)
{
    /// <summary>The number of events below which standard errors between events are themselves unreliable.</summary>
    private const int MinEvents = 10;

    /// <summary>The period and the amount of the data.</summary>
    public string Window
    {
        get
        {
            var start = PriceBars.FormatTime(fit.Events.Min(totals => totals.Event.Start));
            var end = PriceBars.FormatTime(fit.Events.Max(totals => totals.Event.End));
            return $"{Prose.Count(fit.Events.Count, "event")} from {start} to {end} UTC";
        }
    }

    /// <summary>One row per event, in dollars.</summary>
    public TextTable Events => new(
        "Debt at risk and the borrowers' response, in USD",
        ["Event", "Accounts at risk", "Debt at risk", "Liquidated", "Sold", "Paid in"],
        [.. fit.Events.Select(FormatEvent)]);

    /// <summary>One row per fitted parameter.</summary>
    public TextTable Parameters => new(
        "Fitted parameters, with standard errors that treat each event as a cluster",
        ["Parameter", "Estimate", "Standard error", "95 % interval", "Events"],
        [.. Fitted.Select(parameter => FormatParameter(parameter.Name, parameter.Estimate))]);

    /// <summary>The parameters for which the events have data, by their names in a campaign.</summary>
    private IEnumerable<(string Name, Estimate Estimate)> Fitted =>
        new[] { ("responsiveShare", fit.ResponsiveShare), ("saleShare", fit.SaleShare) }
            .Where(parameter => parameter.Item2.HasData);

    /// <summary>Returns the reasons to distrust the fit.</summary>
    public IEnumerable<string> GetWarnings()
    {
        if (fit.ResponsiveShare.Paths < MinEvents)
        {
            yield return $"FEW_EVENTS: the fit rests on {Prose.Count(fit.ResponsiveShare.Paths, "event")}, which is "
                + "too few for reliable standard errors";
        }

        if (fit.ResponsiveShare.Value is 0 or 1)
        {
            yield return fit.ResponsiveShare.Value == 1
                ? "BOUNDARY_FIT: nothing was liquidated, so these borrowers are never liquidated; add other events"
                : "BOUNDARY_FIT: at least the debt at risk was liquidated; check the thresholds and --oracle-delay";
        }

        if (fit.ContradictsCloseFactor)
        {
            yield return "PARTIAL_LIQUIDATIONS: most liquidated accounts lost only a part of their debt, and the fit "
                + "counts the rest as rescued; if the lender has a close factor, give it, as in --close-factor 50%";
        }

        var withoutActions = fit.Events.Count(totals => totals.Event.Actions is null);
        if (!fit.SaleShare.HasData)
        {
            yield return "NO_ACTIONS: no actions.csv records a rescue, so saleShare is not fitted";
        }
        else if (withoutActions > 0)
        {
            yield return $"NO_ACTIONS: saleShare leaves out {Prose.Count(withoutActions, "event")} without actions.csv";
        }
    }

    /// <summary>Returns YAML that a campaign can include.</summary>
    /// <param name="lender">The name of the instance whose borrowers it describes.</param>
    public string ToYaml(string lender)
    {
        var delay = QuantityFormat.Exact(fit.OracleDelay, Second.Info);
        string[] lines =
        [
            $"# Borrower behaviour fitted to {Window}.",
            $"# The oracle delay is {delay}, and the close factor is {FormatShare(fit.CloseFactor)}.",
            "# It describes this lender's borrowers in that period. Standard errors treat each event as a cluster.",
            .. GetWarnings().Select(warning => $"# {warning}"),
            "scenario:",
            "  instances:",
            $"    \"{lender}\":",
            "      policy: sell",
            .. Fitted.Select(parameter => $"      {parameter.Name}: {FormatShare(parameter.Estimate.Value)} "
                + $"# standard error {FormatShare(parameter.Estimate.StandardError)}, "
                + $"95 % interval {FormatInterval(parameter.Estimate)}"),
            "      # The shares count completed rescues, so neither time nor cash limits a responsive borrower.",
            "      reactionDelay: 0s",
            "      borrowerCash: 200 %",
        ];
        return string.Join('\n', lines) + "\n";
    }

    private static string FormatShare(double share) =>
        double.IsFinite(share) ? string.Create(CultureInfo.InvariantCulture, $"{100 * share:0.##} %") : "unknown";

    private static string FormatInterval(Estimate share) => $"{FormatShare(share.Low)} to {FormatShare(share.High)}";

    private static string[] FormatParameter(string name, Estimate share) =>
    [
        name, FormatShare(share.Value), FormatShare(share.StandardError), FormatInterval(share),
        BacktestText.FormatAmount(share.Paths),
    ];

    private static string[] FormatEvent(EventBehaviour totals)
    {
        double[] values = [totals.AccountsAtRisk, totals.DebtAtRisk, totals.Event.Liquidated];
        double[] rescues = totals.Event.Actions is null ? [double.NaN, double.NaN] : [totals.Sold, totals.PaidIn];
        return [totals.Event.Name, .. values.Concat(rescues).Select(BacktestText.FormatAmount)];
    }
}
