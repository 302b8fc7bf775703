using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>
/// Builds the reference pages of kinds and their parameters, ports and slots from the catalog and the XML
/// documentation.
/// </summary>
internal static class KindPages
{
    private const string RelativeTiming = "after or with (time it relative to another entry)";

    private static readonly string[] SlotColumns = ["name", "takes", "required", "meaning", "kinds"];

    private static readonly string[] PortColumns = ["name", "role", "unit", "meaning"];

    private static readonly string[] ParameterColumns =
        ["name", "default", "low", "high", "unit", "origin", "meaning"];

    /// <summary>Creates the page of a component, attack or shock.</summary>
    public static Explanation CreateKindPage(ComponentKind kind, ComponentCatalog catalog)
    {
        var tables = ListTablesLazily(kind, catalog);
        Fact[] facts = [.. GetFacts(kind), .. RiskFacts.List(kind)];
        return new(kind.Name, GetCategory(kind), XmlDocs.Summary(kind.Type), GetRemarks(kind), facts, tables)
        {
            Example = KindExample.Get(kind, catalog),
            Overview = KindOverview.Create(kind),
        };
    }

    /// <summary>Creates the page of a crisis from the library.</summary>
    public static Explanation CreateCrisisPage(Crisis crisis)
    {
        Fact[] facts =
        [
            Fact.FromText("source", crisis.Source),
            Fact.FromText("id", crisis.Id),
            Fact.FromText("schedule", $"{string.Join(", ", StressTime.Fields)}, {RelativeTiming}"),
        ];
        var roles = FactTable.FromText(
            "roles", ["name", "meaning"], crisis.Roles.Select(r => new[] { r.Name, r.Description }));
        var events = FactTable.FromText(
            "events", ["kind", "settings"], crisis.Events.Select(e => CreateEventRow(e.Entry)));
        return new Explanation(crisis.Name, "crisis", crisis.Description, [], facts, [roles, events]);
    }

    /// <summary>Creates the page of a parameter, port or slot. Returns null if the kind has no such member.</summary>
    public static Explanation? CreateMemberPage(ComponentKind kind, string name, ComponentCatalog catalog)
    {
        if (kind.Parameters.FirstOrDefault(p => p.Name == name || p.Synonym == name) is { } parameter)
        {
            return Parameter(kind, parameter);
        }

        if (kind.FindPort(name) is { } port)
        {
            return Port(kind, port);
        }

        if (kind.Slots.FirstOrDefault(s => s.Name == name) is { } slot)
        {
            return Slot(kind, slot, catalog);
        }

        return kind.WithPlaceholderBook() is { } multiAsset ? CreateMemberPage(multiAsset, name, catalog) : null;
    }

    /// <summary>Returns the names of a kind's parameters, ports and slots.</summary>
    public static IEnumerable<string> GetMemberNames(ComponentKind kind) => kind.VisibleParameters.Select(p => p.Name)
        .Concat(kind.Ports.Select(p => p.Name)).Concat(kind.Slots.Select(s => s.Name));

    /// <summary>Returns "attack", "shock" or, for example, "component of Oracles".</summary>
    public static string GetCategory(ComponentKind kind) => kind switch
    {
        { Shock: not null } => "shock",
        { IsAttack: true } => "attack",
        _ => $"component of {kind.Family}",
    };

    private static string[] CreateEventRow(SpecMap entry)
    {
        static bool IsKind(SpecEntry e) => e.Key is "shock" or "attack";

        var settings = entry.Entries.Where(e => !IsKind(e)).Select(e => $"{e.Key} {Setting(entry, e)}");
        return [Setting(entry, entry.Entries.First(IsKind)), string.Join(", ", settings)];
    }

    private static List<Fact> GetFacts(ComponentKind kind)
    {
        if (kind.Shock is { } shock)
        {
            return
            [
                Fact.FromText("applies to", $"the instance named by {shock.Slot}"),
                Fact.FromText("stress input", shock.StressInput),
                Fact.FromText(
                    "schedule",
                    "at (start time), severity (1 is full size, 0 is off), jitter (longest random delay), "
                    + $"scale (2 takes twice as long), {RelativeTiming}"),
            ];
        }

        var facts = new List<Fact> { Fact.FromText("stage", kind.Stage.ToString()) };
        if (kind.Parameters.Any(p => p.Uncertainty is not null))
        {
            facts.Add(Fact.FromText("uncertain", string.Join(", ", kind.Parameters.Where(p => p.Uncertainty is not null)
                .Select(p => $"{p.Name} ({p.Uncertainty!.StressCase})"))));
        }

        if (kind.IsAttack)
        {
            var scaled = kind.Parameters.Where(p => p is { Role: ParameterRole.Resource, Unit: not null });
            var resources = string.Join(", ", scaled.Select(p => p.Name));
            facts.Add(Fact.FromText(
                "schedule",
                $"at (start time), severity (1 is full size, 0 is off; multiplies {resources}), {RelativeTiming}"));
            facts.Add(Fact.FromText("tactics", $"{string.Join(", ", kind.Tactics)} (searched unless under fixed)"));
        }

        return facts;
    }

    /// <summary>Lists the tables when they are read. Those of the slots need all kinds, and an overview none.</summary>
    private static IEnumerable<FactTable> ListTablesLazily(ComponentKind kind, ComponentCatalog catalog)
    {
        foreach (var table in GetTables(kind, catalog).Concat(GetMultiAssetTables(kind, catalog)))
        {
            yield return table;
        }

        yield return TopicPages.CreateTable(catalog.Protocols.Where(match => match.Kind == kind));
    }

    private static IReadOnlyList<FactTable> GetTables(ComponentKind kind, ComponentCatalog catalog) =>
    [
        CreateParameterTable(kind),
        FactTable.FromText(
            "slots", SlotColumns, kind.Slots.Select(slot => CreateSlotRow(kind, slot, catalog))),
        CreateMeasureTable("measures", kind.Ports, kind),
        WorkedMeasures.CreateFigureTable(kind),
        Ports("stress inputs", kind, p => p.Kind == LaneKind.StressInput),
        CreateReferenceCaseTable(kind),
        Ports("ports", kind,
            p => p.Aggregation == Aggregation.None && p.Kind is not (LaneKind.StressInput or LaneKind.State)),
        .. kind.Family == Family.Rules ? [CreateRulePortTable(catalog)] : Array.Empty<FactTable>(),
    ];

    private static FactTable CreateRulePortTable(ComponentCatalog catalog)
    {
        static string Join(IEnumerable<PortInfo> ports) => string.Join(", ", ports.Select(port => port.Name));
        var rows =
            from kind in catalog.Components.Values.OrderBy(kind => kind.Name, StringComparer.Ordinal)
            where kind is { IsAttack: false, Family: not Family.Rules }
            select new[] { kind.Name, Join(kind.Ports.Where(RuleProgram.CanDrive)),
                Join(kind.Ports.Where(RulePorts.CanRead)) };
        return FactTable.FromText("ports for rules", ["kind", "drives", "reads"], rows);
    }

    private static FactTable CreateParameterTable(ComponentKind kind)
    {
        if (!kind.IsAttack)
        {
            return new FactTable("parameters", ParameterColumns, [.. kind.VisibleParameters.Select(ParameterRow)]);
        }

        static IReadOnlyList<FormattedValue> CreateRow(ParameterInfo parameter) =>
            [Text(parameter.Name), Text(DescribeRole(parameter)), .. ParameterRow(parameter).Skip(1)];
        return new FactTable(
            "parameters", ["name", "role", .. ParameterColumns[1..]], [.. kind.Parameters.Select(CreateRow)]);
    }

    /// <summary>Returns the remarks of a kind, followed by those that apply to a book with several assets.</summary>
    private static IReadOnlyList<DocParagraph> GetRemarks(ComponentKind kind) =>
        kind.WithPlaceholderBook() is { } multiAsset
            ? [.. XmlDocs.Remarks(kind), .. XmlDocs.Remarks(multiAsset, shown: kind)]
            : XmlDocs.Remarks(kind);

    /// <summary>Returns the tables of the members that a kind only has with a book of several assets.</summary>
    private static IReadOnlyList<FactTable> GetMultiAssetTables(ComponentKind kind, ComponentCatalog catalog)
    {
        if (kind.WithPlaceholderBook() is not { } multiAsset)
        {
            return [];
        }

        var parameters = multiAsset.Parameters.Skip(kind.Parameters.Count).Select(p => ParameterRow(p));
        var slots = multiAsset.Slots.Where(slot => kind.Slots.All(other => other.Name != slot.Name));
        var furtherPorts = multiAsset.Ports.Where(port => kind.FindPort(port.Name) is null);
        return
        [
            new FactTable("parameters of each asset of a book", ParameterColumns, [.. parameters]),
            FactTable.FromText(
                "slots of each price factor, instead of those for one asset",
                SlotColumns, slots.Select(slot => CreateSlotRow(multiAsset, slot, catalog))),
            CreateMeasureTable("further measures with several assets", furtherPorts, multiAsset),
        ];
    }

    private static string[] CreateSlotRow(ComponentKind kind, SlotInfo slot, ComponentCatalog catalog) =>
    [
        slot.Name,
        slot.IsList ? "a list" : "one",
        DescribeRequirement(kind, slot),
        kind.DescribeSlot(slot.Name),
        string.Join(", ", SlotCompatibility.FindKindsForSlot(catalog, slot)),
    ];

    private static string DescribeRequirement(ComponentKind kind, SlotInfo slot)
    {
        if (slot.Required)
        {
            return "yes";
        }

        var group = kind.RequiredSlotGroups.FirstOrDefault(names => names.Contains(slot.Name));
        return group is null ? "no" : string.Join(" or ", group);
    }

    private static FactTable CreateReferenceCaseTable(ComponentKind kind) => new(
        "reference cases",
        ["id", "case", "expected", "reproduced", "allowed error", "error", "source"],
        [.. ReferenceTables.GetCases(kind).Select(CreateReferenceCaseRow)]);

    private static IReadOnlyList<FormattedValue> CreateReferenceCaseRow(ReferenceCase row) =>
    [
        Text(row.Id),
        Abbreviate(row.Case),
        Abbreviate(string.Join(" ", row.Expected.Select(Number))),
        Text(row.UsesTestOracle ? "by an independent implementation" : "directly"),
        Text(Number(row.Tolerance)),
        Text(ErrorText(row)),
        Text(row.Source),
    ];

    private static string ErrorText(ReferenceCase row) => row switch
    {
        { Error: null } => "not checked: the data cannot be redistributed",
        { UsesTestOracle: true } => $"{Number(row.Error.Value)} (independent implementation)",
        _ => Number(row.Error.Value),
    };

    /// <summary>Shortens the display text so that the table fits. The machine-readable value stays complete.</summary>
    private static FormattedValue Abbreviate(string text) => new(text, text.Length > 60 ? text[..59] + "…" : text);

    private static string Number(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    private static FactTable Ports(string name, ComponentKind kind, Func<PortInfo, bool> belongs) =>
        FactTable.FromText(name, PortColumns, kind.Ports.Where(belongs).Select(CreatePortRow));

    private static FactTable CreateMeasureTable(string name, IEnumerable<PortInfo> ports, ComponentKind kind)
    {
        string[] CreateRow(PortInfo port) => [.. CreatePortRow(port), WorkedMeasures.Describe(kind, port)];
        var measures = ports.Where(port => port.Aggregation != Aggregation.None);
        return FactTable.FromText(name, [.. PortColumns, "worked cases"], measures.Select(CreateRow));
    }

    private static string[] CreatePortRow(PortInfo port) =>
        [port.Name, DescribeRole(port), Symbol(port.Unit), GetFirstSentence(XmlDocs.Summary(port))];

    private static IReadOnlyList<FormattedValue> ParameterRow(ParameterInfo parameter) =>
    [
        Text(parameter.Name),
        FormatDefault(parameter),
        FormatBound(parameter, parameter.Low),
        FormatBound(parameter, parameter.High),
        Text(DescribeType(parameter)),
        Text(DescribeOrigin(parameter)),
        Text(JoinLines(XmlDocs.Summary(parameter.Property))),
    ];

    private static string DescribeOrigin(ParameterInfo parameter) => parameter switch
    {
        { IsNumericalSetting: true } => "numerical setting",
        { IsDefaultFromData: true } => "data",
        { DefaultSource: { } source } => $"follows {source}",
        { Sourced: { } sourced } => sourced.Source,
        _ => "assumed",
    };

    private static Explanation Parameter(ComponentKind kind, ParameterInfo parameter)
    {
        List<Fact> facts =
            [Fact.FromText("unit", DescribeType(parameter)), new("default", FormatDefault(parameter))];
        facts.Add(Fact.FromText("origin", DescribeOrigin(parameter)));
        if (parameter.Unit is { } unit)
        {
            facts.Add(new Fact("low", Value(parameter, parameter.Low)));
            facts.Add(new Fact("high", Value(parameter, parameter.High)));
            facts.Add(Fact.FromText("syntax", $"{unit.Name} such as {unit.Example}"
                + (parameter.IsInteger ? ", integers only" : "") + (parameter.AllowsNone ? ", or none" : "")));
        }

        if (kind.IsAttack)
        {
            facts.Add(Fact.FromText("role", DescribeRole(parameter)));
        }

        if (parameter.Uncertainty is { } uncertainty)
        {
            var operation = uncertainty.Direction == AdverseDirection.Higher ? "raises" : "lowers";
            facts.Add(Fact.FromText(
                "uncertain",
                $"reverse-stress {operation} it in the direction '{uncertainty.StressCase}', "
                + "unless the campaign declares its own uncertainties"));
        }

        facts.AddRange(RiskFacts.List(kind, parameter));
        return new Explanation($"{kind.Name}.{parameter.Name}", "parameter", XmlDocs.Summary(parameter.Property),
            XmlDocs.Remarks(parameter.Property), facts, []);
    }

    private static Explanation Port(ComponentKind kind, PortInfo port)
    {
        List<Fact> facts =
        [
            Fact.FromText("role", DescribeRole(port)),
            Fact.FromText("unit", $"{port.Unit.Name} {Symbol(port.Unit)}".Trim()),
        ];
        if (port is { Kind: not LaneKind.Output, Route: { } route })
        {
            facts.Add(Fact.FromText(port.Kind == LaneKind.Push ? "writes" : "reads", route.ToString()));
        }

        if (port.Fallback is { } fallback)
        {
            facts.Add(new Fact("value if the slot is not set", CellValues.Quantity(fallback, port.Unit)));
        }

        if (port.Aggregation != Aggregation.None)
        {
            facts.Add(Fact.FromText("worked cases", WorkedMeasures.Describe(kind, port)));
        }

        facts.AddRange(RiskFacts.List(port));
        return new Explanation($"{kind.Name}.{port.Name}", port.Aggregation == Aggregation.None ? "port" : "measure",
            XmlDocs.Summary(port), XmlDocs.Remarks(port.Property), facts, []);
    }

    private static Explanation Slot(ComponentKind kind, SlotInfo slot, ComponentCatalog catalog)
    {
        var instances = slot.IsList ? "one or more instances" : "an instance";
        var requirement = DescribeRequirement(kind, slot) switch
        {
            "yes" => "",
            "no" => " It is optional.",
            var group => $" Either {group} is required.",
        };
        var summary = $"{kind.DescribeSlot(slot.Name)} It names {instances}.{requirement}".TrimStart();
        var kinds = Fact.FromText("kinds", string.Join(", ", SlotCompatibility.FindKindsForSlot(catalog, slot)));
        return new Explanation(
            $"{kind.Name}.{slot.Name}", "slot", summary, [], [kinds], [Ports("ports", kind, slot.Ports.Contains)]);
    }

    private static string Setting(SpecMap map, SpecEntry entry) => entry.Value is SpecScalar scalar
        ? scalar.Text
        : throw new FormatException($"{map.File}: {entry.Key} must be a single value");

    private static string DescribeRole(ParameterInfo parameter) =>
        parameter.Role == ParameterRole.None ? "not declared" : parameter.Role.ToString().ToLowerInvariant();

    private static string DescribeRole(PortInfo port)
    {
        var role = port.Kind == LaneKind.StressInput ? "stress input" : port.Kind.ToString().ToLowerInvariant();
        var list = port is { Kind: LaneKind.Output, IsList: true } ? $" for each of {port.Route!.Slots[0]}" : "";
        var undefined = port.CanBeUndefined ? "; no data on paths where the event does not occur" : "";
        return role + list + DescribeAggregation(port) + undefined;
    }

    private static string DescribeAggregation(PortInfo port) => port.Aggregation switch
    {
        Aggregation.None when port.IsTable => $", with as many rows as {port.Route!.Slots[0]}",
        Aggregation.None => port.Rows > 1 ? $", {port.Rows} rows" : "",
        Aggregation.Final => ", final value",
        Aggregation.Mean => $", mean over {port.MeanOver ?? "time"}",
        Aggregation.Max => ", maximum over time",
        Aggregation.Min => ", minimum over time",
        _ => ", sum over time",
    };

    private static string DescribeType(ParameterInfo parameter) => parameter switch
    {
        { Choices: { } choices } => "one of " + string.Join(", ", choices),
        { IsSwitch: true } => "true or false",
        _ => parameter.Unit!.Symbol.Length > 0 ? parameter.Unit.Symbol : parameter.Unit.Name,
    };

    /// <summary>Formats a value of a parameter.</summary>
    private static FormattedValue FormatBound(ParameterInfo parameter, double bound) =>
        parameter.Unit is null ? Text("") : new FormattedValue(bound, ParameterBound.Format(parameter, bound));

    private static FormattedValue Value(ParameterInfo parameter, double value) => parameter switch
    {
        { Choices: { } choices } => Text(choices[(int)value]),
        { IsSwitch: true } => new FormattedValue(value != 0, value != 0 ? "true" : "false"),
        _ when value is Quantity.None => CellValues.None,
        _ => CellValues.Quantity(value, parameter.Unit!),
    };

    /// <summary>Formats a default. Frequent events and flows of money get the periods that reports use.</summary>
    public static FormattedValue FormatDefault(ParameterInfo parameter)
    {
        var value = parameter.Default;
        var isFrequent = parameter.Unit == PerYear.Info && value >= 2;

        // A flow that is an integer per second was stated in that unit, and keeps it.
        var isFractionalFlow = parameter.Unit?.Symbol == "USD/s" && !double.IsInteger(value);
        if (value is Quantity.None || !(isFrequent || isFractionalFlow))
        {
            return Value(parameter, value);
        }

        // A default is copied into campaign files, so it has their notation for dollars.
        var text = Figures.FormatInput(parameter, value);
        return new FormattedValue(value, text is ['$', .. var amount, '/', 'd'] ? $"{amount} USD/d" : text);
    }

    private static FormattedValue Text(string text) => new(text, text);

    private static string Symbol(UnitInfo unit) => unit.Symbol;

    /// <summary>Returns the first sentence without its full stop.</summary>
    public static string GetFirstSentence(string text) => JoinLines(text).Split(". ")[0].TrimEnd('.');

    private static string JoinLines(string text) => text.ReplaceLineEndings(" ");
}
