using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The clauses that state the stresses of a scenario, such as "ETH falls by 30 % in 12 hours".</summary>
internal sealed partial class StressPhrases(ScenarioInputs inputs)
{
    /// <summary>The text that stands for the level in the title of an axis.</summary>
    private const string AnyLevel = "\u2026";

    private const string TargetToken = "{target}";

    private Campaign Campaign => inputs.Campaign;

    /// <summary>Returns a clause for every shock, crisis and attack of a case. Equal shocks share one.</summary>
    public List<string> List(NamedCase named)
    {
        // Prices come first, because the other shocks mostly amplify their moves.
        var active = inputs.ActiveShocks.Where(shock => named.Includes(shock.Name) && !TakesNothing(shock)).ToList();
        var moves =
            active.Where(shock => shock.MovesPrice).OrderBy(shock => inputs.GetLatestOnset(shock.Name)).ToList();
        var groups = moves.Union(active)
            .GroupBy(shock => Describe(shock) + DescribeChance(shock) + DescribeOrder(shock, moves));
        var shocks = groups.SelectMany(group => AddTargets(group.Key, [.. group]));
        var crises = inputs.ActiveCrises.Where(crisis => named.Includes(crisis.Name))
            .Select(crisis => DescribeCrisis(crisis) + DescribeSeverity(crisis.Name));
        var attacks = inputs.ActiveAttacks.Where(a => named.Includes(a.Name) && !IsPartOfCrisis(a.Time!));

        // A clause can start with a name such as "wstETH" or "pool-a", which keeps its spelling.
        static string Capitalise(string text) => text.Split(' ')[0].All(char.IsLower) ? Prose.Capitalise(text) : text;
        var clauses = crises.Concat(shocks).Union(attacks.Select(DescribeAttack));
        return [.. clauses.Select(Capitalise).Select(Figures.Compact)];
    }

    /// <summary>Returns the clauses for crises and shocks that start together on one path.</summary>
    public IEnumerable<string> List(IEnumerable<CrisisSpec> crises, IEnumerable<ShockSpec> shocks)
    {
        var groups = shocks.GroupBy(Describe);
        var clauses = crises.Select(crisis => DescribeCrisis(crisis) + DescribeSeverity(crisis.Name));
        return clauses.Concat(groups.SelectMany(group => AddTargets(group.Key, [.. group])));
    }

    /// <summary>Returns the clause for one level of an axis, or the title of the axis if the level is null.</summary>
    public string Describe(MapAxis axis, double? level)
    {
        var text = level is { } value ? FormatLevel(axis, value) : AnyLevel;
        return axis.Input switch
        {
            MapInput.ShockSize when FindShock(axis.Name) is { } shock =>
                DescribeSize(shock, level is { } size ? SpellSize(shock, size) : AnyLevel),
            MapInput.Liquidity => $"liquidity is {text} of the stated amount",
            MapInput.Declared => $"{axis.Name} is {text} of the stated one",
            MapInput.Parameter => $"{DescribeParameter(axis.Name)} is {text}",
            _ when FindResource(axis.Name) is { } resource => $"the attacker's {resource.Name} is {text}",
            _ => $"{DescribeEntry(axis.Name)} at {text} of the stated severity",
        };
    }

    /// <summary>Formats a level of an axis in the unit of its input.</summary>
    public string FormatLevel(MapAxis axis, double level) => axis.Input switch
    {
        MapInput.ShockSize => FormatSize(FindShock(axis.Name)!, level, times: "\u00d7"),
        MapInput.Parameter => Figures.FormatInput(FindParameter(axis.Name), level, axis.Levels.Max()),
        MapInput.Severity when FindResource(axis.Name) is { } resource =>
            Figures.FormatDollars(level * resource.Dollars),
        _ => Figures.Format(level, Fraction.Info),
    };

    /// <summary>Returns a name within a sentence. Only an ordinary word has an article.</summary>
    private string Name(string target)
    {
        // The name of an instance cannot spell a price factor such as USD0++.
        var factors = Campaign.Instances.SelectMany(instance => instance.Kind.Data).OfType<PositionBook>()
            .SelectMany(book => book.Pricing?.Factors ?? []).Where(factor => !factor.All(char.IsAsciiLetterOrDigit));
        if (factors.Where(factor => InstanceNames.Derive(factor) == target).Distinct().ToList() is [var written])
        {
            return written;
        }

        var name = SettingLabels.ToLowerCase(SettingLabels.FromInstance(target));
        return name.All(char.IsLower) ? $"the {name}" : name;
    }

    /// <summary>Fills in the targets. Several cannot be the subject of a clause, whose verb is singular.</summary>
    private IEnumerable<string> AddTargets(string clause, List<ShockSpec> shocks)
    {
        static string Repeat(int count) => count > 1 ? $" ({count} such shocks)" : "";
        string NameTarget(ShockSpec shock) => Name(shock.Target) + (shock.Part is { } part ? $" ({part})" : "");
        var names = shocks.CountBy(NameTarget).Select(name => name.Key + Repeat(name.Value)).ToList();
        var joined = names.Count > 2 ? $"{names[0]} and {names.Count - 1} others" : Prose.List(names);
        var targets = clause.StartsWith(TargetToken, StringComparison.Ordinal) ? names : [joined];
        return targets.Select(target => clause.Replace(TargetToken, target, StringComparison.Ordinal));
    }

    private static string DescribeCrisis(CrisisSpec crisis) => $"the crisis {Prose.Quote(crisis.Crisis)} recurs";

    private static string AddArticle(string noun) => $"{("aeiou".Contains(noun[0]) ? "an" : "a")} {noun}";

    [GeneratedRegex(@"\[([^\]{]*\{(\w+)\}[^\]]*)\]")]
    private static partial Regex OptionalText();

    [GeneratedRegex(@"\{(\w+)\}")]
    private static partial Regex Token();

    private bool TakesNothing(ShockSpec shock) =>
        shock.Kind.Phrase?.Scale == SizeScale.ShareLost && inputs.GetSize(shock) == 0;

    private bool IsPartOfCrisis(StressTime time) =>
        time.IsNested && Campaign.Crises.Any(crisis => crisis.Name == time.After);

    private ShockSpec? FindShock(string name) => Campaign.Shocks.FirstOrDefault(shock => shock.Name == name);

    private string DescribeSize(ShockSpec shock, string size)
    {
        var hasTwin = inputs.ActiveShocks.Count(other => other.Kind == shock.Kind && other.Target == shock.Target) > 1;
        var name = hasTwin ? $" (shock {Prose.Quote(shock.Name)})" : "";
        return AddTargets(Fill(shock, size), [shock]).Single() + DescribeChance(shock) + name;
    }

    /// <summary>States when a further market starts to move. Random onsets have no order.</summary>
    private string DescribeOrder(ShockSpec shock, List<ShockSpec> moves)
    {
        var index = moves.IndexOf(shock);
        var isFurther = index > 0 && shock.Target != moves[0].Target;
        if (!isFurther || !inputs.HasFixedOnset(shock.Name) || !inputs.HasFixedOnset(moves[0].Name))
        {
            return "";
        }

        var delay = inputs.GetLatestOnset(shock.Name) - inputs.GetLatestOnset(moves[0].Name);
        var reference = index == 1 ? "later" : "after the first";
        return delay > 0 ? $" (starting {Prose.Duration(delay)} {reference})" : "";
    }

    private string DescribeChance(ShockSpec shock) => inputs.MayNotOccur(shock.Name) ? " on some paths" : "";

    private string DescribeEntry(string name)
    {
        if (FindShock(name) is { } shock)
        {
            return DescribeSize(shock, size: "");
        }

        var crisis = Campaign.Crises.FirstOrDefault(other => other.Name == name);
        return crisis is null ? $"the attack {Prose.Quote(name)} runs" : DescribeCrisis(crisis);
    }

    private string Describe(ShockSpec shock) => inputs.GetSize(shock) is { } size
        ? Fill(shock, SpellSize(shock, size))
        : Fill(shock, size: "") + DescribeSeverity(shock.Name);

    private string DescribeSeverity(string name) => inputs.GetSeverity(name) is not 1 and var severity
        ? $" at {Figures.Format(severity, Fraction.Info)} of its severity"
        : "";

    private string DescribeAttack(InstanceSpec attack)
    {
        var means = FindResource(attack.Name) is { } resource
            ? $" ({resource.Name} {Figures.FormatDollars(resource.Dollars)})"
            : "";
        return (attack.Kind.Phrase?.Text ?? $"{attack.Kind.Name} attack") + means;
    }

    /// <summary>Fills the declared phrase of a shock, apart from its target.</summary>
    private string Fill(ShockSpec shock, string size)
    {
        var kind = shock.Kind;
        var values = inputs.GetValues(shock.Name, kind, shock.Values);
        var phrase = kind.Phrase ?? new ShockPhraseAttribute($"{AddArticle(kind.Name)} shock hits {TargetToken}");
        var text = inputs.GetSize(shock) < 0 ? phrase.IfNegative ?? phrase.Text : phrase.Text;
        bool IsSet(Match optional) => values[kind.IndexOf(optional.Groups[2].Value)] is not (0 or Quantity.None);
        string FormatToken(Match token) => token.Groups[1].Value switch
        {
            "size" => size,
            var name when kind.IndexOf(name) is >= 0 and var index => Format(shock, index, values[index]),
            _ => token.Value,
        };

        text = OptionalText().Replace(text, optional => IsSet(optional) ? optional.Groups[1].Value : "");
        return Token().Replace(text, FormatToken);
    }

    /// <summary>Returns a size within a clause, where a multiple precedes a word such as "normal".</summary>
    private string SpellSize(ShockSpec shock, double size) =>
        shock.Kind.Phrase!.Scale == SizeScale.Multiple && size == 1 ? "the same as" : FormatSize(shock, size, " times");

    private string FormatSize(ShockSpec shock, double size, string times)
    {
        var phrase = shock.Kind.Phrase!;
        var shown = QuantityFormat.Rounded(phrase.IfNegative is null ? size : Math.Abs(size), 3);
        var index = shock.Kind.IndexOf(phrase.Size!);
        var text = Format(shock, index, shock.Kind.Parameters[index].Unit == Second.Info ? size : shown);
        return phrase.Scale == SizeScale.Multiple ? text + times : text;
    }

    private string Format(ShockSpec shock, int index, double value) => shock.Kind.Parameters[index] switch
    {
        { Unit: var unit } when unit == Second.Info => Prose.Duration(value * inputs.GetTimeScale(shock.Name)),
        var parameter => Figures.FormatInput(parameter, value),
    };

    /// <summary>Returns the largest resource in dollars of an attack, at its severity, or null if it has none.
    /// </summary>
    private Resource? FindResource(string name)
    {
        if (inputs.ActiveAttacks.FirstOrDefault(other => other.Name == name) is not { } attack)
        {
            return null;
        }

        var values = attack.Kind.Parameters.Zip(inputs.GetValues(name, attack.Kind, attack.Values));
        var resources =
            from entry in values
            where entry.First.Role == ParameterRole.Resource && entry.First.Unit == Usd.Info
            where entry.Second is > 0 and < Quantity.None
            select new Resource(
                SettingLabels.GetName(entry.First.Name, entry.First), entry.Second * inputs.GetSeverity(name));
        return resources.MaxBy(resource => resource.Dollars);
    }

    private ParameterInfo FindParameter(string key)
    {
        var parts = key.Split('.', 2);
        var kind = Campaign.Instances.First(instance => instance.Name == parts[0]).Kind;
        return kind.Parameters[kind.IndexOf(parts[1])];
    }

    private string DescribeParameter(string key)
    {
        var parts = key.Split('.', 2);
        var label = SettingLabels.Get(Campaign, [parts[0]], parts[1], FindParameter(key));
        return $"the {SettingLabels.ToLowerCase(label)}";
    }

    private sealed record Resource(string Name, double Dollars);
}
