using System.Globalization;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Web.Pages.Monitors;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints registered instances, their answers and their differences.</summary>
internal static class InstancePrinter
{
    private const int MaxVersions = 5;

    /// <summary>The price moves that the terminal shows for each factor, in percent.</summary>
    private static readonly double[] ShownMoves = [-50, -30, -10, 10, 30, 50];

    /// <summary>Describes a version, as in "version 3, block 19000000, data of 2026-03-01 12:00 UTC (2.0 h old)".
    /// </summary>
    public static string Describe(SnapshotSummary snapshot)
    {
        var block = snapshot.ConfirmedBlock is { } known ? $", block {FormatNumber(known.Number)}" : "";
        return $"version {FormatNumber(snapshot.Version)}{block}, data of {TimeText.Format(snapshot.ConfirmedTime)} "
            + $"({TimeText.FormatAge(snapshot.ConfirmedTime)} old)";
    }

    /// <summary>Prints one row for each instance.</summary>
    public static void PrintList(InstanceStatus[] instances, Terminal terminal)
    {
        if (instances.Length == 0)
        {
            terminal.WriteMessage("no instance is registered; register one with: scenariogrid instance push");
            return;
        }

        terminal.WriteTable(
            ["instance", "owner", "type", "kind", "chain", "version", "data age", "refresh", "monitors"],
            instances.Select(CreateRow));
    }

    /// <summary>Prints the latest version of an instance, its schedule and its monitors.</summary>
    public static void PrintStatus(InstanceStatus status, Terminal terminal)
    {
        terminal.WriteParagraph(
            StyledText.Bold(status.Name) + $": {FormatCategory(status)} of kind {status.Kind}, owner {status.Owner}");
        terminal.WriteItem("Chain:    ", status.Chain ?? "not stated");
        if (status.Venues is { } venues)
        {
            terminal.WriteItem("Venues:   ", string.Join(", ", venues));
        }

        terminal.WriteItem("Latest:   ", status.Latest is { } latest ? Describe(latest) : "no snapshot yet");
        terminal.WriteItem("Refresh:  ", StyledText.From(FormatRefresh(status.Refresh)));
        if (status.Refresh is { Schedule: var schedule } refresh)
        {
            var options = string.Concat((schedule.Options ?? []).Select(option => $", {option.Key}={option.Value}"));
            terminal.WriteItem("Import:   ", $"{schedule.Import} {schedule.Address} from {schedule.Endpoint}{options}");
            if (refresh.Error is { } error)
            {
                var count = Prose.Count(refresh.Failures, "failure");
                terminal.WriteItem("Error:    ", StyledText.Red($"{error} ({count} in a row)"));
            }
        }

        if (status.Monitors.Length > 0)
        {
            terminal.WriteItem("Monitors: ", string.Join(", ", status.Monitors));
        }
    }

    /// <summary>Prints an instance with the answers of one version.</summary>
    public static void Print(InstanceDetails details, Terminal terminal)
    {
        PrintStatus(details.Status, terminal);
        if (details is not { Snapshot: { } snapshot, Answers: { } answers })
        {
            return;
        }

        if (snapshot.Summary.Version != details.Status.Latest?.Version)
        {
            terminal.WriteItem("Shown:    ", Describe(snapshot.Summary));
        }

        var assets = answers.Assets.Select(stake => stake.Asset).DefaultIfEmpty("not stated");
        terminal.WriteItem("Assets:   ", string.Join(", ", assets));
        if (snapshot.Content.Description is { Length: > 0 } description)
        {
            terminal.WriteItem("Source:   ", description);
        }

        foreach (var warning in snapshot.Content.Warnings ?? [])
        {
            terminal.WriteItem("Warning:  ", StyledText.Yellow(warning));
        }

        PrintAnswers(answers, terminal);
        ExposurePrinter.Print(details.Split is { } split ? SplitBlock.Create(split) : TextBlock.Empty, terminal);
        var routes = answers.Routes.Select(route => route.ToAttackRoute());
        ExposurePrinter.Print(RoutesBlock.Create(details.Status.Name, routes), terminal);
        PrintVersions(details, terminal);
        Terminal.WriteLine();
        Array.ForEach(answers.Notes, note => terminal.WriteParagraph(StyledText.Faint(note)));
    }

    /// <summary>Prints the changes in words, and then the figures and parameters that differ.</summary>
    public static void PrintDiff(SnapshotDiff diff, Terminal terminal)
    {
        terminal.WriteItem("From: ", Describe(diff.From));
        terminal.WriteItem("To:   ", Describe(diff.To));
        Terminal.WriteLine();
        foreach (var sentence in diff.Sentences.DefaultIfEmpty("no key figure or parameter differs"))
        {
            terminal.WriteItem("- ", sentence);
        }

        PrintTable("Figures", ["figure", "from", "to"], diff.Figures,
            figure => [figure.Label, figure.From?.Text ?? "-", figure.To?.Text ?? "-"], terminal);
        PrintTable("Parameters", ["parameter", "from", "to"], diff.Parameters,
            change => [change.Name, change.From ?? "-", change.To ?? "-"], terminal);
    }

    /// <summary>Prints the instances that are exposed to an asset, and those for which that is unknown.</summary>
    public static void PrintExposure(SystemExposure exposure, Terminal terminal)
    {
        PrintTable($"Exposure to {exposure.Asset}",
            ["instance", "chain", "asset", "held", "loss", "open credit", "data age"], exposure.Exposed,
            row => CreateStakeRow(row.Instance, row.Stake), terminal);
        Terminal.WriteLine();
        if (exposure.Unknown.Length > 0)
        {
            terminal.WriteParagraph(StyledText.Yellow(
                $"These instances state no asset, and may be exposed too: {string.Join(", ", exposure.Unknown)}."));
        }

        Array.ForEach(exposure.Notes, note => terminal.WriteParagraph(StyledText.Yellow(note)));
        terminal.WriteParagraph(StyledText.Faint("The loss of a lender or a venue assumes that the asset is "
            + "worthless. That of a bridge is what a theft can take, so do not add it to the others. Open credit is "
            + "what new deposits can borrow in addition."));
    }

    private static TextValue[] CreateStakeRow(InstanceStatus status, AssetStake stake) =>
    [
        status.Name, status.Chain ?? "-", stake.Asset, FormatBound(stake.Held), FormatBound(stake.Loss),
        FormatBound(stake.OpenCredit), TimeText.FormatAge(status.Latest?.ConfirmedTime),
    ];

    private static string FormatBound(double? value) => value is { } known ? Figures.FormatDollars(known) : "unknown";

    private static void PrintAnswers(InstanceAnswers answers, Terminal terminal)
    {
        PrintTable("Key figures", ["figure", "value"], answers.Figures, row => [row.Label, row.Text], terminal);
        if (answers.Exposure is { } exposure)
        {
            PrintTable("Debt by health factor", ["health factor", exposure.IsFullBook ? "accounts" : "rows", "debt"],
                exposure.Health,
                row => [FormatRange(row), FormatNumber(row.Accounts), Figures.FormatDollars(row.Debt)], terminal);
            var moves = exposure.PriceMoves.Where(row => ShownMoves.Contains(Math.Round(100 * row.Move)));
            PrintTable("Debt at risk after a price move (--output json has further moves)",
                ["factor", "move", "liquidatable debt", "debt above collateral"], [.. moves], CreateMoveRow, terminal);
        }

        PrintTable("Price impact of an immediate sale", ["sale", "price impact", "slippage"],
            answers.Depth?.Sales ?? [],
            sale => [Figures.FormatDollars(sale.Size), FormatShare(sale.PriceImpact), FormatShare(sale.Slippage)],
            terminal);
    }

    private static void PrintVersions(InstanceDetails details, Terminal terminal) => PrintTable(
        $"Latest versions ({FormatNumber(details.Status.Versions)} stored)", ["version", "data time", "block"],
        [.. details.Versions.Take(MaxVersions)],
        row => [FormatNumber(row.Version), TimeText.Format(row.DataTime), FormatNumber(row.Block?.Number)], terminal);

    private static void PrintTable<T>(
        string caption, string[] headings, T[] items, Func<T, TextValue[]> createRow, Terminal terminal)
    {
        if (items.Length > 0)
        {
            terminal.WriteTable(TextTable.FromValues(headings, items.Select(createRow)) with { Caption = caption });
        }
    }

    private static TextValue[] CreateRow(InstanceStatus status) =>
    [
        status.Name, status.Owner, FormatCategory(status), status.Kind, status.Chain ?? "-",
        FormatNumber(status.Latest?.Version), TimeText.FormatAge(status.Latest?.ConfirmedTime),
        FormatRefresh(status.Refresh), FormatNumber(status.Monitors.Length),
    ];

    private static TextValue[] CreateMoveRow(DebtAfterMove row) =>
    [
        row.Factor, FormatShare(row.Move), Figures.FormatDollars(row.LiquidatableDebt),
        Figures.FormatDollars(row.DebtAboveCollateral),
    ];

    private static TextValue FormatRefresh(RefreshStatus? refresh)
    {
        if (refresh is null)
        {
            return "not scheduled";
        }

        var text = $"every {Terminal.FormatDuration(refresh.Schedule.IntervalSeconds)}"
            + (refresh.IsPending ? ", pending" : "");
        return refresh.Error is null ? text : new TextValue($"{text}, FAILED", Verdict.Fail);
    }

    private static string FormatRange(DebtByHealth row) => row.To is { } to
        ? FormattableString.Invariant($"{row.From:0.00} to {to:0.00}")
        : FormattableString.Invariant($"{row.From:0.00} and above");

    private static string FormatCategory(InstanceStatus status) => status.Category.ToString().ToLowerInvariant();

    private static string FormatNumber(long? number) => number?.ToString(CultureInfo.InvariantCulture) ?? "-";

    private static string FormatShare(double share) => Figures.Format(share, Fraction.Info);
}
