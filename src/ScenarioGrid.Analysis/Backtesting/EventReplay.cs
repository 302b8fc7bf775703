using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>The substitution of a recorded event's book, prices and length into a campaign.</summary>
public sealed class EventReplay
{
    /// <summary>The measure of a lender that corresponds to the recorded liquidations.</summary>
    public const string LiquidatedMeasure = "liquidated";

    private const string ReplayKind = "replay-market";
    private const int MaxNameLength = 56;

    /// <summary>The relative difference up to which a setting equals a rounded value in a file.</summary>
    private const double RuleTolerance = 1e-3;

    /// <summary>The keys that evaluate a campaign. The caller sets its own.</summary>
    private static readonly string[] CriterionKeys = ["measures", "costs", "objectives", "limits"];

    /// <summary>The parameters of a lender that would resize the accounts of a book.</summary>
    private static readonly string[] BookParameters = ["debt", "borrowersAdapt"];

    /// <summary>The parameters of a replayed market that make its prices differ from the recorded ones.</summary>
    private static readonly string[] PriceParameters =
        ["scale", "begin", "startAt", "drift", "systemicIntensity", "feedback", "impactDepth"];

    private readonly string _file;
    private readonly SpecMap _root;
    private readonly InstanceSpec[] _markets;
    private readonly Dictionary<string, string> _chosenMarkets = new(StringComparer.Ordinal);

    private EventReplay(string file, Campaign campaign, InstanceSpec lender)
    {
        _file = file;
        _root = Parse(file, campaign);
        _markets = FindMarkets(campaign, lender);
        Campaign = campaign;
        Lender = lender;
    }

    /// <summary>The campaign before the substitution.</summary>
    public Campaign Campaign { get; }

    /// <summary>The instance that receives the book.</summary>
    public InstanceSpec Lender { get; }

    private IEnumerable<string> ReplayedMarkets =>
        _markets.Where(market => market.Kind.Replay is not null).Select(market => market.Name);

    /// <summary>Checks that a campaign can replay events. Returns null after reporting at least one error.</summary>
    /// <param name="file">The name of the campaign's file in messages.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="targets">The instances that the user chose.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public static EventReplay? Create(string file, Campaign campaign, ReplayTargets targets, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(targets);
        ArgumentNullException.ThrowIfNull(problems);
        var lenders = campaign.Instances.Where(IsLender).ToList();
        if (lenders.FindAll(lender => lender.Name == (targets.Lender ?? lender.Name)) is not [var chosen])
        {
            problems.Add(file, 1, 1, "BACKTEST_LENDER", lenders.Count == 0
                ? "the campaign has no lender that accepts positions; add one, such as maker-lending"
                : $"choose the lender that receives the book with --lender: {List(lenders.Select(l => l.Name))}");
            return null;
        }

        var errorsBefore = problems.Count;
        var replay = new EventReplay(file, campaign, chosen);
        replay.ChooseMarkets(targets.Markets, problems);
        replay.WarnOfStress(problems);
        CheckSections(file, campaign, problems);
        return problems.Count > errorsBefore ? null : replay;
    }

    /// <summary>Creates the campaign that replays an event. Returns null after reporting at least one error.</summary>
    /// <remarks>
    /// An event excludes the instant at which it ends, so the horizon stops at the last tick before that. A tick that
    /// ended with the event would apply an oracle update whose liquidations are not in the record.
    /// </remarks>
    /// <param name="recorded">The event.</param>
    /// <param name="suffix">A text to append to the name of the campaign.</param>
    /// <param name="settings">Further overrides.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public Campaign? CreateCampaign(
        RecordedEvent recorded, string suffix, IEnumerable<string> settings, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(recorded);
        ArgumentNullException.ThrowIfNull(problems);
        if (MatchMarkets(recorded, problems) is not { } markets)
        {
            return null;
        }

        if (recorded.Prices[0].Table.Series.BarSeconds is var bar && Campaign.Grid.BaseTick > bar)
        {
            problems.Warn(_file, 1, 1, "BACKTEST_TICK", "the tick is longer than the recorded bars, so the replay can "
                + $"miss liquidations; use --set 'scenario.tick={QuantityFormat.Exact(bar, Second.Info)}'");
        }

        var book = ReducedBook.Create(recorded.Book, ReducedBook.MaxRows);
        var ticks = Math.Ceiling((recorded.End - recorded.Start) / Campaign.Grid.BaseTick - 1e-9) - 1;
        var bookTable = BookTable.Encode(book);
        List<Table> tables = [bookTable];
        List<string> overrides =
        [
            $"campaign={CreateName(recorded, suffix)}",
            FormattableString.Invariant($"paths={Campaign.Paths}"),
            $"scenario.horizon={QuantityFormat.Exact(ticks * Campaign.Grid.BaseTick, Second.Info)}",
            $"scenario.tick={QuantityFormat.Exact(Campaign.Grid.BaseTick, Second.Info)}",
            $"{GetPath(Lender.Name, FindBookInput(Lender)!.Name)}={bookTable.Reference}",
        ];
        foreach (var (market, prices) in markets.Zip(recorded.Prices))
        {
            tables.Add(prices.Table.Encode());
            overrides.Add($"{GetPath(market, "series")}={tables[^1].Reference}");
            overrides.Add($"{GetPath(market, "spot")}={QuantityFormat.Exact(prices.Spot, UsdPerToken.Info)}");
        }

        var root = _root.Without([.. CriterionKeys, .. FindReplacedKeys(book.Book, problems)]);
        return Bind(root, [.. overrides, .. settings], tables, recorded, problems);
    }

    /// <summary>Reports the sections of a campaign that a backtest cannot run or does not evaluate.</summary>
    internal static void CheckSections(string file, Campaign campaign, DiagnosticBag problems)
    {
        var root = Parse(file, campaign);
        bool HasEntries(string key) =>
            root.TryGet(key, out var node) && node is SpecMap { Entries.Count: > 0 } or SpecList { Items.Count: > 0 };

        (string Key, bool IsUsed, string Fix)[] variants =
        [
            ("sweep", campaign.Sweep.Axes.Any(axis => axis.IsSwept), "--set 'sweep={}'"),
            ("presets", campaign.Sweep.Presets.Count > 0, "--set 'presets={}'"),
            ("current", campaign.Current is not null, "--set current="),
            ("uncertainties", HasEntries("uncertainties"), "--set 'uncertainties={}'"),
        ];
        foreach (var variant in variants.Where(variant => variant.IsUsed))
        {
            problems.Add(file, 1, 1, "BACKTEST_SWEEP",
                $"a backtest scores one configuration; remove '{variant.Key}' with {variant.Fix}");
        }

        if (CriterionKeys.Where(HasEntries).ToList() is [_, ..] unused)
        {
            problems.Warn(file, 1, 1, "BACKTEST_IGNORED", "a backtest scores the recorded outcomes, "
                + $"and does not evaluate the campaign's {string.Join(", ", unused)}");
        }
    }

    private static SpecMap Parse(string file, Campaign campaign) =>
        (SpecMap)SpecReader.Read(file, Encoding.UTF8.GetBytes(campaign.Text), new DiagnosticBag())!;

    private static bool IsLender(InstanceSpec instance) =>
        FindBookInput(instance) is not null && instance.Kind.FindPort(LiquidatedMeasure) is not null;

    private static DataInputInfo? FindBookInput(InstanceSpec instance) =>
        instance.Kind.DataInputs.FirstOrDefault(input => input.Property.PropertyType == typeof(PositionBook));

    /// <summary>Returns the markets that a lender reaches through its slots and those of other instances.</summary>
    private static InstanceSpec[] FindMarkets(Campaign campaign, InstanceSpec lender)
    {
        List<InstanceSpec> reached = [lender];
        for (var next = 0; next < reached.Count; next++)
        {
            var names = reached[next].Slots.Values.SelectMany(slot => slot).ToList();
            reached.AddRange([.. campaign.Instances.Where(other => names.Contains(other.Name)).Except(reached)]);
        }

        return [.. reached.Where(instance => instance.Kind.Family == Family.Markets)];
    }

    private static string GetPath(string instance, string key) => $"scenario.instances.{instance}.{key}";

    private static string List(IEnumerable<string> names) => string.Join(" or ", names);

    private void ChooseMarkets(IEnumerable<string> assignments, DiagnosticBag problems)
    {
        if (!ReplayedMarkets.Any())
        {
            problems.Add(_file, 1, 1, "BACKTEST_MARKET", $"no {ReplayKind} supplies the prices of {Lender.Name}; "
                + "give that kind to the market of its oracle");
            return;
        }

        foreach (var text in assignments)
        {
            if (text.Split('=') is not [var factor, var market] || !ReplayedMarkets.Contains(market)
                || !_chosenMarkets.TryAdd(factor, market))
            {
                problems.Add("--market", 1, 1, "BACKTEST_MARKET", $"{Diagnostic.Quote(text)} is not valid; write "
                    + $"FACTOR=NAME once for each factor, where NAME is {List(ReplayedMarkets)}");
            }
        }
    }

    private void WarnOfStress(DiagnosticBag problems)
    {
        if (Campaign.Shocks.Count > 0 || Campaign.Instances.Any(instance => instance.Kind.IsAttack))
        {
            problems.Warn(_file, 1, 1, "BACKTEST_STRESS", "the stress schedule applies to every event in addition to "
                + "its recorded prices; remove it with --set 'scenario.stress=[]'");
        }
    }

    /// <summary>Returns the market of each of an event's factors, or null after reporting an error.</summary>
    private List<string>? MatchMarkets(RecordedEvent recorded, DiagnosticBag problems)
    {
        var factors = recorded.Prices.Select(prices => prices.Factor).ToList();
        var markets = new List<string>();
        foreach (var factor in factors)
        {
            var market = _chosenMarkets.GetValueOrDefault(factor)
                ?? ReplayedMarkets.FirstOrDefault(name => SafeName.HaveSameColumn(name, factor))
                ?? (factors.Count == 1 && ReplayedMarkets.ToList() is [var only] ? only : null);
            if (market is null || markets.Contains(market))
            {
                problems.Add(recorded.Folder, 1, 1, "BACKTEST_MARKET", $"the price factor {factor} needs a "
                    + $"{ReplayKind} of its own that {Lender.Name} uses; name it after the factor, or write "
                    + ShellCommand.Option("--market", factor, "NAME"));
                return null;
            }

            markets.Add(market);
        }

        foreach (var factor in _chosenMarkets.Keys.Except(factors))
        {
            problems.Warn(recorded.Folder, 1, 1, "BACKTEST_MARKET", $"--market {factor} has no effect on this event, "
                + $"whose price factors are {string.Join(", ", factors)}");
        }

        Array.ForEach(_markets, market => WarnIfNotRecorded(market, markets.Contains(market.Name), problems));
        return markets;
    }

    private void WarnIfNotRecorded(InstanceSpec market, bool isReplayed, DiagnosticBag problems)
    {
        var changed = market.Kind.Parameters.Where((parameter, index) =>
            PriceParameters.Contains(parameter.Name) && market.Values[index] != parameter.Default).ToList();
        if (!isReplayed || changed.Count > 0)
        {
            var reason = isReplayed ? $"it sets {changed[0].Name}" : "no price factor is assigned to it";
            problems.Warn(
                _file, 1, 1, "BACKTEST_PRICES", $"{market.Name} does not follow the recorded prices, because {reason}");
        }
    }

    /// <summary>Returns the paths of the lender's settings that a book replaces.</summary>
    private List<string> FindReplacedKeys(PositionBook book, DiagnosticBag problems)
    {
        var input = FindBookInput(Lender);
        var original = Campaign.Catalog.Components[Lender.Kind.Name];
        var kind = original.WithData([.. original.DataInputs.Select(other => other.Name == input!.Name ? book : null)]);
        var instance = new[] { "scenario", "instances", Lender.Name }
            .Aggregate(_root, (map, key) => (SpecMap)map.Entries.First(entry => entry.Key == key).Value);
        var replaced = kind.Parameters
            .Where(parameter => parameter.ExclusionReason is not null || BookParameters.Contains(parameter.Name))
            .Select(parameter => parameter.Name).Where(name => instance.TryGet(name, out _)).ToList();
        if (replaced.Count > 0)
        {
            problems.Warn(_file, 1, 1, "BACKTEST_IGNORED",
                $"each event's book replaces these settings of {Lender.Name}: {string.Join(", ", replaced)}");
        }

        WarnIfRulesDiffer(kind, name => instance.TryGet(name, out _) && !replaced.Contains(name), problems);
        return replaced.ConvertAll(name => GetPath(Lender.Name, name));
    }

    /// <summary>Warns of the campaign's settings that override a rule which an event's book records.</summary>
    private void WarnIfRulesDiffer(ComponentKind withBook, Func<string, bool> isSet, DiagnosticBag problems)
    {
        foreach (var parameter in withBook.Parameters.Where(known => known.IsDefaultFromData && isSet(known.Name)))
        {
            var recorded = parameter.Default;
            var value = Lender.Values[Lender.Kind.IndexOf(parameter.Name)];
            if (Math.Abs(value - recorded) > RuleTolerance * recorded)
            {
                problems.Warn(_file, 1, 1, "BACKTEST_RULES", FormattableString.Invariant(
                    $"{Lender.Name}.{parameter.Name} is {value:G4}, but an event's book gives {recorded:G4}; ")
                    + "remove the setting to replay each event under its own rules");
            }
        }
    }

    private string CreateName(RecordedEvent recorded, string suffix)
    {
        var ending = string.Concat($"-{recorded.Name}{suffix}".Select(c => SafeName.IsValid($"a{c}") ? c : '_'));
        ending = ending[Math.Max(0, ending.Length - MaxNameLength + 1)..];
        return Campaign.Name[..Math.Min(Campaign.Name.Length, MaxNameLength - ending.Length)] + ending;
    }

    private Campaign? Bind(
        SpecMap root, string[] overrides, List<Table> added, RecordedEvent recorded, DiagnosticBag problems)
    {
        var own = new DiagnosticBag();
        Campaign? campaign = null;
        if (CampaignOverrides.Apply(_file, root, overrides, Campaign.Catalog, own) is { } changed)
        {
            var references = TableReferences.Find(changed);
            var tables = Campaign.Tables.All.Concat(added).Where(table => references.Contains(table.Hash));
            campaign = CampaignOverrides.Read(_file, changed, [], Campaign.Catalog, own, new TableSet(tables));
        }

        // The locations refer to a text that the user has not seen, so only the event is named.
        foreach (var error in own.HasErrors ? own.Sorted() : [])
        {
            problems.Add(recorded.Folder, 1, 1, error.Code, $"with this event in {_file}: {error.Message}");
        }

        foreach (var warning in own.Warnings.ExceptBy(Campaign.Warnings.Select(known => known.Message), w => w.Message))
        {
            problems.Warn(recorded.Folder, 1, 1, warning.Code, warning.Message);
        }

        return campaign;
    }
}
