using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>Pages of kinds, their parameters, ports and slots, made of the catalog and the documentation of the
/// code.</summary>
public static class KindPages
{
    private static readonly string[] ParameterColumns = ["name", "default", "low", "high", "unit", "meaning"];

    /// <summary>A component, attack or shock.</summary>
    public static Explanation Kind(ComponentKind kind) => new(
        kind.Name, WhatOf(kind), XmlDocs.Summary(kind.Type), XmlDocs.Remarks(kind), FactsOf(kind),
            TablesOf(kind));

    /// <summary>A crisis of the library.</summary>
    public static Explanation Crisis(Crisis crisis) => new(
        crisis.Name, "crisis", crisis.Description, [], [Fact.Of("source", crisis.Source), Fact.Of("number", crisis.Id),
            Fact.Of("calendar", $"{string.Join(", ", StressTime.Fields)}; after, with")],
        [
            FactTable.Of(
                "roles", ["name", "who"], crisis.Roles.Select(r => (IReadOnlyList<string>)[r.Name, r.Description])),
            FactTable.Of("parts", ["what", "settings"], crisis.Events.Select(p => p.Entry).Select(e =>
                (IReadOnlyList<string>)[Setting(e, e.Entries.First(x => x.Key is "shock" or "attack")),
                    string.Join(", ", e.Entries.Where(x => x.Key is not ("shock" or "attack"))
                        .Select(x => $"{x.Key} {Setting(e, x)}"))])),
        ]);

    /// <summary>A part of a kind by its name, or null when it has none of that name.</summary>
    public static Explanation? Part(ComponentKind kind, string name) =>
        kind.IndexOf(name) is >= 0 and var index ? Parameter(kind, kind.Parameters[index])
        : kind.FindPort(name) is { } port ? Port(kind, port)
        : kind.Slots.FirstOrDefault(s => s.Name == name) is { } slot ? Slot(kind, slot)
        : null;

    /// <summary>Names of all parts of a kind.</summary>
    public static IEnumerable<string> PartNames(ComponentKind kind) => kind.Parameters.Select(p => p.Name)
        .Concat(kind.Ports.Select(p => p.Name)).Concat(kind.Slots.Select(s => s.Name));

    /// <summary>"attack", "shock" or the family: "component of Oracles".</summary>
    public static string WhatOf(ComponentKind kind) =>
        kind.Shock is not null ? "shock" : kind.IsAttack ? "attack" : $"component of {kind.Family}";

    private static List<Fact> FactsOf(ComponentKind kind)
    {
        if (kind.Shock is { } shock)
        {
            return [Fact.Of("strikes", $"the instance named by {shock.Slot}"), Fact.Of("dial", shock.StressInput),
                Fact.Of("calendar", "at (onset), severity (1 as published, 0 none), jitter (later by a share of it), "
                    + "scale (2 is half as fast); after, with")];
        }

        var facts = new List<Fact> { Fact.Of("stage", kind.Stage.ToString()) };
        if (kind.Parameters.Any(p => p.Uncertainty is not null))
        {
            facts.Add(Fact.Of("chance", string.Join(", ", kind.Parameters.Where(p => p.Uncertainty is not null)
                .Select(p => $"{p.Name} ({p.Uncertainty!.StressCase})"))));
        }

        if (kind.IsAttack)
        {
            facts.Add(Fact.Of("calendar", "at (onset), severity (1 as published, 0 none; multiplies "
                + $"{string.Join(", ", kind.Parameters.Where(p => p.IsAttackResource).Select(p => p.Name))}); after, with"));
        }

        return facts;
    }

    private static IReadOnlyList<FactTable> TablesOf(ComponentKind kind) =>
    [
        new FactTable("parameters", ParameterColumns, [.. kind.Parameters.Select(p => ParameterRow(p))]),
        FactTable.Of("slots", ["name", "takes", "needed", "reads"], kind.Slots.Select(s => (IReadOnlyList<string>)
            [s.Name, s.IsList ? "names" : "a name", Needed(kind, s),
                string.Join(", ", s.Ports.Select(p => p.Name))])),
        Ports("measures", kind, p => p.Aggregation != Aggregation.None),
        Ports("dials", kind, p => p.Kind == LaneKind.StressInput),
        Cases(kind),
        Ports("ports", kind,
            p => p.Aggregation == Aggregation.None && p.Kind is not (LaneKind.StressInput or LaneKind.State)),
    ];

    private static string Needed(ComponentKind kind, SlotInfo slot) => slot.Required ? "yes"
        : kind.RequiredSlotGroups.FirstOrDefault(n => n.Contains(slot.Name)) is { } one
            ? string.Join(" or ", one) : "no";

    private static FactTable Cases(ComponentKind kind) => new("reference cases",
        ["id", "case", "expected", "reproduced", "allowed error", "error", "source"],
        [.. ReferenceTables.Of(kind).Select(c => (IReadOnlyList<FormattedValue>)
            [Words(c.Id), Short(c.Case), Short(string.Join(" ", c.Expected.Select(Number))),
                Words(c.UsesTestOracle ? "through a test oracle" : "directly"), Words(Number(c.Tolerance)),
                Words(ErrorText(c)), Words(c.Source)])]);

    private static string ErrorText(ReferenceCase row) => row switch
    {
        { Error: null } => "not checked here",
        { UsesTestOracle: true } => $"{Number(row.Error.Value)} (oracle)",
        _ => Number(row.Error.Value),
    };

    /// <summary>All of it for programs, and so much for people that the table keeps its width.</summary>
    private static FormattedValue Short(string text) => new(text, text.Length > 60 ? text[..59] + "…" : text);

    private static string Number(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    private static FactTable Ports(string name, ComponentKind kind, Func<PortInfo, bool> belongs) => FactTable.Of(
        name, ["name", "role", "unit", "meaning"], kind.Ports.Where(belongs).Select(p => (IReadOnlyList<string>)
            [p.Name, RoleOf(p), Symbol(p.Unit), FirstLine(XmlDocs.Summary(p))]));

    private static IReadOnlyList<FormattedValue> ParameterRow(ParameterInfo parameter) =>
    [
        Words(parameter.Name),
        Value(parameter, parameter.Default),
        parameter.Unit is null ? Words("") : Value(parameter, parameter.Low),
        parameter.Unit is null ? Words("") : Value(parameter, parameter.High),
        Words(TypeOf(parameter)),
        Words(Flow(XmlDocs.Summary(parameter.Property))),
    ];

    private static Explanation Parameter(ComponentKind kind, ParameterInfo parameter)
    {
        var facts = new List<Fact> { Fact.Of("unit", TypeOf(parameter)),
            new("default", Value(parameter, parameter.Default)) };
        if (parameter.Unit is { } unit)
        {
            facts.Add(new Fact("low", Value(parameter, parameter.Low)));
            facts.Add(new Fact("high", Value(parameter, parameter.High)));
            facts.Add(Fact.Of("write", $"{unit.Name} such as {unit.Example}"
                + (parameter.IsInteger ? ", whole numbers only" : "") + (parameter.AllowsNone ? ", or none" : "")));
        }

        if (parameter.Uncertainty is { } chance)
        {
            var way = chance.Direction == AdverseDirection.Higher ? "times" : "divided by";
            facts.Add(Fact.Of("chance", $"{chance.StressCase}: tried {way} 1.5 too, where a campaign has no across"));
        }

        return new Explanation($"{kind.Name}.{parameter.Name}", "parameter", XmlDocs.Summary(parameter.Property),
            XmlDocs.Remarks(parameter.Property), facts, []);
    }

    private static Explanation Port(ComponentKind kind, PortInfo port)
    {
        var facts = new List<Fact> { Fact.Of("role", RoleOf(port)),
            Fact.Of("unit", $"{port.Unit.Name} {Symbol(port.Unit)}".Trim()) };
        if (port is { Kind: not LaneKind.Output, Route: { } route })
        {
            facts.Add(Fact.Of(port.Kind == LaneKind.Push ? "writes" : "reads", route.ToString()));
        }

        if (port.Fallback is { } absent)
        {
            facts.Add(new Fact("otherwise", CellValues.Quantity(absent, port.Unit)));
        }

        return new Explanation($"{kind.Name}.{port.Name}", port.Aggregation == Aggregation.None ? "port" : "measure",
            XmlDocs.Summary(port), XmlDocs.Remarks(port.Property), facts, []);
    }

    private static Explanation Slot(ComponentKind kind, SlotInfo slot) => new(
        $"{kind.Name}.{slot.Name}", "slot",
        $"Names {(slot.IsList ? "one or more instances" : "an instance")} that {kind.NameWithArticle} is coupled to"
        + (slot.Required ? "." : "; may be left out."), [], [], [Ports("ports", kind, slot.Ports.Contains)]);

    private static string Setting(SpecMap map, SpecEntry entry) => entry.Value is SpecScalar scalar
        ? scalar.Text
        : throw new FormatException($"{map.File}: {entry.Key} is not one value");

    private static string RoleOf(PortInfo port) => port.Kind.ToString().ToLowerInvariant()
        + (port is { Kind: LaneKind.Output, IsList: true } ? $" for each of {port.Route!.Slots[0]}" : "")
        + port.Aggregation switch
    {
        Aggregation.None => port.IsTable ? $", as many rows as {port.Route!.Slots[0]} has"
            : port.Rows > 1 ? $", {port.Rows} rows" : "",
        Aggregation.Final => ", its value at the end",
        Aggregation.Mean => $", its mean over {port.MeanOver ?? "time"}",
        Aggregation.Max => ", its largest value",
        Aggregation.Min => ", its smallest value",
        _ => ", its sum over time",
    } + (port.CanBeUndefined ? "; no data where it did not happen" : "");

    private static string TypeOf(ParameterInfo parameter) =>
        parameter.Choices is { } choices ? "one of " + string.Join(", ", choices)
        : parameter.IsSwitch ? "true or false"
        : Symbol(parameter.Unit!) is { Length: > 0 } symbol ? symbol : parameter.Unit!.Name;

    private static FormattedValue Value(ParameterInfo parameter, double value) => parameter switch
    {
        { Choices: { } choices } => Words(choices[(int)value]),
        { IsSwitch: true } => new FormattedValue(value != 0, value != 0 ? "true" : "false"),
        _ when value is Quantity.None => CellValues.None,
        _ => CellValues.Quantity(value, parameter.Unit!),
    };

    private static FormattedValue Words(string text) => new(text, text);

    private static string Symbol(UnitInfo unit) => unit.Symbol;

    private static string FirstLine(string text) => Flow(text).Split(". ")[0].TrimEnd('.');

    private static string Flow(string text) => text.ReplaceLineEndings(" ");
}
