using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using MemberInfo = System.Reflection.MemberInfo;

namespace ScenarioGrid.Engine.Schema;

/// <summary>The JSON Schema (draft-07) of campaign files, generated from the component catalogue.</summary>
/// <remarks>
/// Editors use the schema for completion and error highlighting. Rules that JSON Schema cannot express (references
/// between instances, units of ports, constraints between parameters, the number of configurations) are checked only by
/// <c>validate</c>.
/// </remarks>
public sealed partial class CampaignSchema
{
    private const string Name = "[A-Za-z][A-Za-z0-9_-]*";
    private const string NameOrGroup = "[A-Za-z*][A-Za-z0-9_*-]*";
    private const string GroupOrSlot = NameOrGroup + @"(\.[A-Za-z0-9_-]+)*";
    private const string InCase = $"( in {Name})?";
    private const string SumTerm = @$"(([-$0-9][^*+]*\* *)?{GroupOrSlot}{InCase}|[-$0-9][^*+]*)";
    private const string NumberPattern = @"[+-]?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?[kMB]?";
    private const string NameOrSlot = Name + @"(\.[A-Za-z0-9_-]+)*";
    private const string Sum = @$"{SumTerm}(( *\+ *| +- +){SumTerm})*";
    /// <summary>A measure with its statistic, or an exact figure, which may end in any token symbol.</summary>
    private const string Measure = Name + @"\.[^ <>]+" + InCase;

    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly ComponentCatalog _catalog;
    private readonly Func<MemberInfo, string> _describe;
    private readonly JsonObject _definitions = [];
    private readonly List<(string Kind, string[] Keys)> _requiredKeys = [];

    private CampaignSchema(ComponentCatalog catalog, Func<MemberInfo, string> describe)
    {
        _catalog = catalog;
        _describe = describe;
    }

    /// <summary>Generates the schema as JSON text.</summary>
    /// <param name="catalog">The kinds that a campaign may use.</param>
    /// <param name="describe">Returns the description of a kind or parameter, which editors display.</param>
    public static string Generate(ComponentCatalog catalog, Func<MemberInfo, string> describe) =>
        new CampaignSchema(catalog, describe).Build().ToJsonString(Indented);

    private JsonObject Build()
    {
        var root = Map(
        [
            ("version", new JsonObject { ["const"] = CampaignFile.Version }),
            ("campaign", Pattern("[A-Za-z0-9_][A-Za-z0-9._-]{0,63}", "Name of the campaign and of its run folders.")),
            ("description",
                new JsonObject { ["type"] = "string", ["description"] = "Description shown in the report." }),
            ("draft", Switch("The file still has placeholder values, so the run is at best open.")),
            ("missing", new JsonObject
            {
                ["type"] = "array",
                ["items"] = new JsonObject { ["type"] = "string" },
                ["description"] = "Facts that the sources lack. With any of them, the run is at best open.",
            }),
            (CampaignAdjustments.Key, Adjustments()),
            (InstanceReferences.SnapshotsKey, List(new JsonObject
            {
                ["type"] = "string",
                ["description"] = "The version and the source of a snapshot. The program writes this list.",
            })),
            ("seed", Integer(0, long.MaxValue, "Seed of all random numbers.")),
            ("paths", Paths()),
            ("extraPaths", ExtraPaths()),
            ("peaks", Switch("Measure each limited loss that can shrink at its peak, instead of at the end.")),
            ("exhaustive", Switch("Evaluate every configuration in full, even if it clearly fails after few paths.")),
            (IncludedFiles.Key, Include()),
            ("scenario", Scenario()),
            ("sweep", Sweep()),
            ("presets", Presets()),
            ("uncertainties", Uncertainties()),
            (AssumptionBinder.Key, Levels("Other plausible values of inputs that are guesses. If a limit breaks "
                + "within their ranges, the status is open.")),
            ("current", Current()),
            ("change", StepLimits()),
            ("labels", Labels()),
            (GoalBinder.Key, Goals()),
            ("measures", MapOf(Pattern(Sum, "Sum of measures on each path: vaults.badDebt + bridge.stolen"))),
            ("costs", MapOf(Pattern(Sum, "Cost in USD, such as vaults.badDebt or 8 %/yr * fund.capital. The measure "
                + "'totalCost' is the total of all entries."))),
            ("objectives", MapOf(Objective())),
            ("limits", List(
                Pattern($@"{NameOrGroup}\.[^ <>]+{InCase} (<|<=|>|>=) .+", "instance.measure.statistic < limit"))),
            (StoredMeasures.Key, List(Pattern($@"{NameOrGroup}(\.[^ ]+)?",
                "A measure to store besides those that the verdict and the report need, such as pool-*.volume."))),
        ]);
        root["required"] = StringArray(["version", "campaign", "paths", "scenario"]);
        root["if"] = WithProperty(IncludedFiles.Key, false);
        root["then"] = DeclaresInstances();
        root["definitions"] = _definitions;
        root.Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        root.Insert(1, "title", "ScenarioGrid campaign");
        return root;
    }

    private JsonObject Scenario()
    {
        var components = _catalog.Components.Values.Where(k => !k.IsAttack)
            .OrderBy(k => k.Name, StringComparer.Ordinal);
        var attacks = _catalog.Components.Values.Where(k => k.IsAttack).OrderBy(k => k.Name, StringComparer.Ordinal)
            .ToList();
        var shocks = _catalog.Shocks.Values.OrderBy(k => k.Name, StringComparer.Ordinal).ToList();
        _definitions["stress"] = StressEntry(shocks, attacks);
        var instances = MapOf(WithReferenceKeys(OneOfKinds(components)));
        instances["propertyNames"] = new JsonObject { ["pattern"] = $"^{NameOrGroup}$" };
        var correlation = Map(
            ("between", List(Identifier())),
            ("correlation", new JsonObject { ["type"] = "number", ["minimum"] = -1, ["maximum"] = 1 }));
        var correlations = List(WithRequired(correlation, "between", "correlation"));
        var cases = MapOf(List(Identifier()));
        var scenario = Map(("horizon", Quantity(Second.Info)), ("tick", Quantity(Second.Info)),
            ("stressTick", Quantity(Second.Info)),
            ("instances", instances), ("correlations", correlations),
            ("stress", List(Stress())), (NamedCaseBinder.Key, cases));
        return WithRequired(scenario, "horizon");
    }

    private static JsonObject Include() => new()
    {
        ["type"] = StringArray(["array", "string"]),
        ["items"] = new JsonObject { ["type"] = "string" },
        ["description"] =
            "YAML files with further instances, parameters and correlations, such as the output of calibrate.",
    };

    /// <summary>Creates the rules that apply only if no included file can supply instances or their kinds.</summary>
    private JsonObject DeclaresInstances()
    {
        var declared = new JsonArray(WithRequired([], "kind"), WithRequired([], InstanceReferences.FromKey));
        var instance = new JsonObject { ["anyOf"] = declared, ["allOf"] = new JsonArray([.. RequireSlots()]) };

        // With shared settings, an entry may leave its kind and its slots to another.
        var hasNoGroup = new JsonObject { ["propertyNames"] = Identifier() };
        var instances = new JsonObject { ["if"] = hasNoGroup, ["then"] = MapOf(instance), ["minProperties"] = 1 };
        return WithProperty("scenario", WithRequired(WithProperty("instances", instances), "instances"));
    }

    private IEnumerable<JsonObject> RequireSlots()
    {
        foreach (var (kind, keys) in _requiredKeys.Where(entry => entry.Keys.Length > 1))
        {
            var rule = Case("kind", kind);
            rule["then"] = WithRequired([], keys);
            yield return rule;
        }
    }

    /// <summary>Adds the keys with which an instance names a snapshot instead of a kind.</summary>
    private static JsonObject WithReferenceKeys(JsonObject instance)
    {
        static JsonObject Key(string type, string text) => new() { ["type"] = type, ["description"] = text };
        var properties = instance["properties"]!;
        properties[InstanceReferences.FromKey] =
            Key("string", "A registered instance, whose snapshot gives the kind, the parameters and the tables.");
        properties[InstanceReferences.VersionKey] = Key("integer", "The version of the registered instance.");
        properties[InstanceReferences.AsOfKey] =
            Key("string", "The date or time, in UTC, at which the registered instance is taken.");
        return instance;
    }

    private static JsonObject WithProperty(string key, JsonNode schema) =>
        new() { ["properties"] = new JsonObject { [key] = schema } };

    private JsonObject OneOfKinds(IEnumerable<ComponentKind> kinds)
    {
        var all = kinds.ToList();
        return new JsonObject
        {
            ["type"] = "object",
            ["properties"] = new JsonObject { ["kind"] = Choice(all.Select(k => k.Name)) },
            ["allOf"] = new JsonArray([.. Cases("kind", all)]),
        };
    }

    /// <summary>Creates an if/then rule for each kind, so that editors can complete that kind's parameters.</summary>
    private IEnumerable<JsonObject> Cases(string key, IEnumerable<ComponentKind> kinds)
    {
        foreach (var kind in kinds)
        {
            _definitions[$"{key}:{kind.Name}"] = KindSchema(key, kind);
            yield return Case(key, kind.Name);
        }
    }

    private JsonObject KindSchema(string key, ComponentKind kind)
    {
        var map = Map((key, new JsonObject { ["const"] = kind.Name }));
        var properties = (JsonObject)map["properties"]!;
        var required = new List<string> { key };
        if (key != "kind")
        {
            AddTimes(properties, StressTime.GetFields(kind));
        }

        if (kind.IsAttack)
        {
            properties[TacticPins.Key] = PinnedTactics(kind);
        }

        if (kind.ReadsSeries)
        {
            properties[ScenarioBinder.SeriesKey] = SeriesSchema.Create();
        }

        foreach (var input in kind.DataInputs)
        {
            var schema = DataFormatCatalog.Find(input)?.CreateSchema() ?? [];
            schema["description"] = _describe(input.Property);
            properties[input.Name] = schema;
        }

        if (kind.Shock is { } shock)
        {
            properties[shock.Slot] = Identifier(GroupOrSlot);
            required.Add(shock.Slot);
            if (shock.PartKey is { } partKey)
            {
                const string Part = "The part of the target that is shocked, such as the reserve of one asset.";
                properties[partKey] = new JsonObject { ["type"] = "string", ["description"] = Part };
            }
        }

        foreach (var slot in kind.Slots)
        {
            properties[slot.Name] = SlotSchema(kind, slot);
            if (slot.Required)
            {
                required.Add(slot.Name);
            }
        }

        foreach (var parameter in kind.VisibleParameters)
        {
            properties[parameter.Name] = Parameter(parameter);
            if (parameter.Synonym is { } synonym)
            {
                properties[synonym] = Parameter(parameter);
            }
        }

        if (kind.WithPlaceholderBook() is { } multiAsset)
        {
            AddFactorKeys(properties, multiAsset);
            required.RemoveAll(name => name != key && multiAsset.Slots.All(slot => slot.Name != name));
        }

        if (kind.Family == Family.Rules)
        {
            AddRuleKeys(map);
            required.Add(RuleProgram.Every);
        }

        if (key == "kind")
        {
            _requiredKeys.Add((kind.Name, [.. required]));
            required = [key];
        }

        map["required"] = StringArray(required);
        map["description"] = _describe(kind.Type);
        return map;
    }

    private static void AddRuleKeys(JsonObject map)
    {
        static JsonObject Describe(JsonObject schema, string text)
        {
            schema["description"] = text;
            return schema;
        }

        var properties = (JsonObject)map["properties"]!;
        properties["exposure"] = Describe(Scalar(), "The largest possible loss, as a formula of the parameters.");
        properties["start"] = Describe(MapOf(Scalar()), "The initial value of each name that steps update.");
        properties["step"] = Describe(MapOf(Scalar()), "The formulas of one step, in order.");
        properties["measures"] = Describe(
            MapOf(Choice(["final", "min", "max", "mean"])), "The values that objectives and limits can name.");
        properties["losses"] = Describe(MapOf(Scalar()), "The formula of each loss, in USD.");
        properties["drives"] = Describe(MapOf(Scalar()), "The formula of each input of another instance.");
        map["additionalProperties"] = Describe(Scalar(), "A parameter of the formulas, with its unit.");
    }

    private JsonObject SlotSchema(ComponentKind kind, SlotInfo slot)
    {
        var schema = slot.IsList ? OneOrMore() : Identifier(NameOrSlot);
        var kinds = string.Join(", ", Wiring.ListAcceptedKinds(_catalog, slot));
        schema["description"] = $"{kind.DescribeSlot(slot.Name)} Accepted kinds: {kinds}.".TrimStart();
        return schema;
    }

    /// <summary>Adds the keys of a kind whose book has an oracle and a venue for each price factor.</summary>
    private void AddFactorKeys(JsonObject properties, ComponentKind multiAsset)
    {
        const string FirstLaterTier = "tier2";
        static JsonObject MapOf(JsonObject value, string description) =>
            new() { ["type"] = "object", ["additionalProperties"] = value, ["description"] = description };

        JsonObject TermsOf(string section)
        {
            var terms =
                from parameter in multiAsset.Parameters
                let path = parameter.Name.Split('.')
                where path[0] == section
                group parameter by path[2] into term
                select (term.Key, Describe([.. term]));
            var map = Map([.. terms]);
            if (map["properties"]![FirstLaterTier] is { } tier)
            {
                map["patternProperties"] = new JsonObject { ["^tier[0-9]+$"] = tier.DeepClone() };
            }

            return MapOf(map, $"The terms of {section} of the book, by name.");
        }

        JsonObject Describe(ParameterInfo[] parameters) => parameters[0].Name.Split('.') switch
        {
            [_, _, _] => Term(parameters[0]),
            [_, _, FirstLaterTier, _] => Map([.. parameters.Select(term => (term.Name.Split('.')[3], Term(term)))]),
            _ => MapOf(Parameter(parameters[0]), "By asset."),
        };

        // The unit and the range of an amount of tokens depend on the asset.
        JsonObject Term(ParameterInfo parameter) => parameter.Unit?.IsCompatibleWith(Token.Info) == true
            ? new() { ["type"] = StringArray(["number", "string"]), ["description"] = _describe(parameter.Property) }
            : Parameter(parameter);

        properties["assets"] = TermsOf("assets");
        properties[FactorPricing.OraclesKey] =
            MapOf(Identifier(NameOrSlot), "The oracle of each price factor or single asset of the book.");
        properties[FactorPricing.RoutersKey] =
            MapOf(Identifier(NameOrSlot), "The venue or router of each key of oracles.");
        if (multiAsset.Data.OfType<PositionBook>().Any())
        {
            const string AttackAsset = "The asset of the book that attackers pledge.";
            properties["modes"] = TermsOf("modes");
            properties[FactorPricing.AttackAssetKey] =
                new JsonObject { ["type"] = "string", ["description"] = AttackAsset };
        }
    }

    private JsonObject Parameter(ParameterInfo parameter)
    {
        var description = _describe(parameter.Property);
        if (parameter.Choices is { } choices)
        {
            var choice = Choice(choices);
            choice["description"] = description;
            choice["default"] = choices[(int)parameter.Default];
            return choice;
        }

        if (parameter.IsSwitch)
        {
            return new() { ["type"] = "boolean", ["description"] = description, ["default"] = parameter.Default != 0 };
        }

        var low = ParameterBound.Format(parameter, parameter.Low);
        var high = ParameterBound.Format(parameter, parameter.High);
        var orNone = parameter.AllowsNone ? ", or none" : "";
        var defaultText = parameter.IsDefaultFromData
            ? "from the input files"
            : QuantityFormat.Setting(parameter.Default, parameter.Unit, new UnitSuffix("", 1));
        var quantity = Quantity(parameter.Unit!, $"{description} From {low} to {high}{orNone}; default {defaultText}.");
        if (parameter.AllowsNone)
        {
            quantity["pattern"] = $"^none$|{quantity["pattern"]!.GetValue<string>()}";
        }

        if (parameter.Unit!.AllowsNoSuffix)
        {
            quantity["minimum"] = parameter.Low;
            quantity["maximum"] = parameter.High;
        }

        return quantity;
    }

    /// <summary>Creates the schema of a number followed by one of the suffixes of its unit.</summary>
    private static JsonObject Quantity(UnitInfo unit, string description = "")
    {
        static string Spell(string suffix)
        {
            var symbol = suffix.Split('/')[^1];
            var word = QuantityText.TimeWords.FirstOrDefault(time => time.Value == symbol).Key;
            return word is null ? Regex.Escape(suffix) : $"{Regex.Escape(suffix[..^symbol.Length])}({symbol}|{word}s?)";
        }

        var inDollars = unit.Suffixes.Where(a => a.Suffix.StartsWith("USD", StringComparison.Ordinal)).ToList();
        var periods = string.Join('|', inDollars.Select(a => Spell(a.Suffix)["USD".Length..]));
        var dollars = inDollars.Count > 0 ? $@"|^-?\$[0-9][0-9.]*[kMB]?({periods})$" : "";
        var suffixes = string.Join('|', unit.Suffixes.Select(a => Spell(a.Suffix)));
        var optional = unit.AllowsNoSuffix ? "?" : "";
        var suffix = suffixes.Length == 0 ? "" : $" *({suffixes}){optional}";
        return new JsonObject
        {
            ["type"] = unit.AllowsNoSuffix ? StringArray(["number", "string"]) : "string",
            ["pattern"] = $"^{NumberPattern}{suffix}${dollars}",
            ["description"] = description.Length > 0 ? description : $"{unit.Name}, such as {unit.Example}",
            ["examples"] = StringArray([unit.Example]),
        };
    }

    private static JsonObject Adjustments()
    {
        var entry = Map(
            (CampaignAdjustments.TextKey, new JsonObject { ["type"] = "string" }),
            (CampaignAdjustments.MaterialKey, Switch("The change makes the campaign a draft.")));
        var list = List(WithRequired(entry, CampaignAdjustments.TextKey));
        list["description"] = "Changes that fit the campaign to its snapshots. The program writes them.";
        return list;
    }

    private static JsonObject Switch(string description) =>
        new() { ["type"] = "boolean", ["description"] = description, ["default"] = false };

    private static JsonObject Scalar() => new() { ["type"] = StringArray(["string", "number", "boolean"]) };

    private static JsonObject Identifier(string name = Name) =>
        new() { ["type"] = "string", ["pattern"] = $"^{name}$" };

    private static JsonObject Pattern(string pattern, string description) =>
        new() { ["type"] = "string", ["pattern"] = $"^{pattern}$", ["description"] = description };

    private static JsonObject Integer(long low, long high, string description) =>
        new() { ["type"] = "integer", ["minimum"] = low, ["maximum"] = high, ["description"] = description };

    private static JsonObject Choice(IEnumerable<string> names) => new() { ["enum"] = StringArray(names) };

    private static JsonObject List(JsonObject items) => new() { ["type"] = "array", ["items"] = items };

    private static JsonObject MapOf(JsonObject all) => new() { ["type"] = "object", ["additionalProperties"] = all };
    private static JsonObject Map(params (string Key, JsonObject Value)[] properties) => new()
    {
        ["type"] = "object",
        ["properties"] = new JsonObject(properties.Select(p => KeyValuePair.Create<string, JsonNode?>(p.Key, p.Value))),
        ["additionalProperties"] = false,
    };

    private static JsonObject WithRequired(JsonObject map, params string[] keys)
    {
        map["required"] = StringArray(keys);
        return map;
    }

    private static JsonArray StringArray(IEnumerable<string> all) => new([.. all.Select(t => (JsonNode?)t)]);
}
