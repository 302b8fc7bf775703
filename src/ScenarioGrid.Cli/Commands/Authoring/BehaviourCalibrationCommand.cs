using System.CommandLine;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Backtesting;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The part of the <c>calibrate</c> command that fits borrower behaviour to recorded events.</summary>
internal sealed class BehaviourCalibrationCommand
{
    private readonly Option<string> _lender = new("--lender")
    {
        Description = "Name of the lender in the campaign that includes the fitted behaviour",
        HelpName = "name",
        DefaultValueFactory = _ => "vaults",
    };

    private readonly Option<string> _oracleDelay = new("--oracle-delay")
    {
        Description = "Time until a price of an event applied to the lender, such as 1h for Maker",
        HelpName = "time",
        DefaultValueFactory = _ => "0s",
    };

    private readonly Option<string> _closeFactor = new("--close-factor")
    {
        Description = "Share of an account's debt that one liquidation closes, such as 50% for Compound",
        HelpName = "share",
        DefaultValueFactory = _ => "100%",
    };

    /// <summary>The options that apply only to events.</summary>
    public IEnumerable<Option> Options => [_lender, _oracleDelay, _closeFactor];

    public void Run(ParseResult parsed, string[] paths, CalibrationOutput output)
    {
        var lender = parsed.GetValue(_lender)!;
        CommonOptions.CheckName(lender);
        var delay = TimeoutOption.Parse(parsed.GetValue(_oracleDelay)!, _oracleDelay.Name).TotalSeconds;
        var closeFactor = ParseCloseFactor(parsed.GetValue(_closeFactor)!);
        var problems = new DiagnosticBag();
        var events = EventReader.ReadAll(paths, problems);
        Terminal.WriteWarnings(problems.Warnings);
        var fit = new Terminal(noColor: true).ShowWhile("fitting borrower behaviour",
            () => BehaviourFit.Compute(events ?? throw new CommandException(problems), delay, closeFactor));
        CommonOptions.Require(fit.ResponsiveShare.HasData, "NO_DEBT_AT_RISK: no account of the opening books would "
            + "have been liquidated at these prices, so there is no behaviour to fit; add events with larger moves");
        var text = new BehaviourText(fit);
        foreach (var warning in text.GetWarnings())
        {
            Terminal.WriteError($"warning: {warning}");
        }

        output.Write(parsed, text.ToYaml(lender), terminal =>
        {
            terminal.WriteParagraph($"Borrower behaviour in {text.Window}.");
            terminal.WriteTable(text.Events);
            terminal.WriteTable(text.Parameters);
        }, ToDocument(fit, text));
    }

    private static double ParseCloseFactor(string text)
    {
        var share = CommonOptions.ParseShare(text);
        CommonOptions.Require(share is >= 0.05 and <= 1,
            $"--close-factor is {Diagnostic.Quote(text)}; write a share from 5% to 100%");
        return share;
    }

    private static object ToDocument(BehaviourFit fit, BehaviourText text) => new
    {
        From = DateTime.UnixEpoch.AddSeconds(fit.Events.Min(totals => totals.Event.Start)),
        To = DateTime.UnixEpoch.AddSeconds(fit.Events.Max(totals => totals.Event.End)),
        fit.OracleDelay,
        fit.CloseFactor,
        ResponsiveShare = ToDocument(fit.ResponsiveShare),
        SaleShare = ToDocument(fit.SaleShare),
        Warnings = text.GetWarnings(),
        Events = fit.Events.Select(totals => new
        {
            Event = totals.Event.Name,
            totals.AccountsAtRisk,
            totals.DebtAtRisk,
            totals.Event.Liquidated,
            totals.Sold,
            totals.PaidIn,
        }),
    };

    private static object? ToDocument(Estimate estimate) =>
        estimate.HasData ? new { estimate.Value, estimate.StandardError, estimate.Low, estimate.High } : null;
}
