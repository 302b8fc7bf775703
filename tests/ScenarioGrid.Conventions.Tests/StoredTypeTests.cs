using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Orleans;
using Orleans.Runtime;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>What identifies stored data never changes: aliases, ids, JSON names and the values of enums.</summary>
public sealed class StoredTypeTests
{
    private const string ListFile = "tests/fixtures/stored-types.txt";

    /// <summary>The types that are stored as JSON, each with a lasting name and whether it uses camel case.</summary>
    private static readonly (string Name, string Type, bool IsCamelCase)[] JsonRoots =
    [
        ("manifest.json", "Runs.RunManifest", true),
        ("columns.json", "Analysis.Records.RunColumns", true),
        ("verdicts.json", "Analysis.Records.CellOutcomes", true),
        ("screen.json", "Reporting.Formats.StoredScreen", true),
        ("screen.json:style", "Reporting.Formatting.TextStyle", true),
        ("settings.json", "Reporting.Comparisons.RunSettings", true),
        ("record.json", "Runs.RecordIndex", true),
        ("campaign", "Grains.JobStore.CampaignRecord", false),
        ("head", "Grains.JobStore.CampaignHead", false),
        ("table", "Grains.JobStore.TableEntry", false),
        ("submission", "Client.Contracts.CampaignSubmission", false),
        ("log", "Client.Contracts.LogLine", false),
        ("reverse-stress", "Reporting.Tables.ReverseStressReport", false),
        ("snapshot", "Grains.Snapshots.SnapshotBody", true),
        ("reminder", "Hosting.Local.FileReminderTable+Row", false),
    ];

    private readonly SortedSet<string> _lines = new(StringComparer.Ordinal);
    private readonly HashSet<Type> _seen = [];

    public StoredTypeTests()
    {
        foreach (var (name, type, isCamelCase) in JsonRoots)
        {
            AddJson(name, Load(type.Split('.')[0]).GetType($"ScenarioGrid.{type}", throwOnError: true)!, isCamelCase);
        }

        var findingCodes = Enum.GetNames(Load("Analysis").GetType("ScenarioGrid.Analysis.Checks.FindingCode")!);
        _lines.UnionWith(findingCodes.Select(code => $"finding {JsonNamingPolicy.KebabCaseLower.ConvertName(code)}"));

        foreach (var grain in Load("Grains").GetTypes().Concat(Load("Hosting").GetTypes()))
        {
            var parameters = grain.GetConstructors().SelectMany(constructor => constructor.GetParameters());
            foreach (var state in parameters.Where(parameter => parameter.IsDefined(typeof(PersistentStateAttribute))))
            {
                var name = grain.GetCustomAttribute<GrainTypeAttribute>()?.GetGrainType(null!, grain).ToString();
                var key = $"{name ?? grain.Name} {state.GetCustomAttribute<PersistentStateAttribute>()!.StateName}";
                _lines.Add($"grain {key}: {AddBinary(state.ParameterType.GenericTypeArguments[0])}");
            }
        }
    }

    [Fact]
    public void No_stored_name_or_number_disappears_or_changes() =>
        Violations.AssertNone(Repository.Lines(ListFile).Except(_lines).Select(line => $"stored data needs: {line}"));

    [Fact]
    public void Every_stored_name_and_number_is_listed()
    {
        if (Environment.GetEnvironmentVariable("SCENARIOGRID_UPDATE_SNAPSHOTS") == "1")
        {
            var all = Repository.Lines(ListFile).Union(_lines).Order(StringComparer.Ordinal);
            File.WriteAllText(Path.Combine(Repository.Root, ListFile), string.Join('\n', all) + "\n");
        }

        Violations.AssertNone(_lines.Except(Repository.Lines(ListFile)).Select(line => $"add to {ListFile}: {line}"));
    }

    [Fact]
    public void Every_member_of_a_stored_enum_states_its_number()
    {
        var source = string.Concat(Repository.Files("src", ".cs").Select(Repository.Read));
        var enums = _seen.Where(type => type.IsEnum);
        var unnumbered =
            from type in enums
            let bodies = Regex.Matches(source, $@"enum {type.Name}\b[^{{]*\{{(.*?)\n *\}}", RegexOptions.Singleline)
            from member in Enum.GetNames(type)
            where !bodies.Any(body => Regex.IsMatch(body.Value, $@"\b{member} = \d+,"))
            select $"{type.Name}.{member}";

        Violations.AssertNone(unnumbered);
    }

    private static Assembly Load(string project) => Assembly.Load($"ScenarioGrid.{project}");

    private static bool IsOwn(Type type) =>
        type.Namespace?.StartsWith("ScenarioGrid", StringComparison.Ordinal) == true;

    private static string GetAlias(Type type) => type.GetCustomAttribute<AliasAttribute>()?.Alias ?? type.FullName!;

    private static string GetJsonName(PropertyInfo property, bool isCamelCase) =>
        property.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name
        ?? (isCamelCase ? JsonNamingPolicy.CamelCase.ConvertName(property.Name) : property.Name);

    /// <summary>Lists the members of an enum with their numbers and the form in which JSON has them.</summary>
    private string AddEnum(Type type)
    {
        foreach (var value in _seen.Add(type) ? Enum.GetValues(type) : Array.Empty<object>())
        {
            var number = Convert.ToInt64(value, CultureInfo.InvariantCulture);
            _lines.Add($"enum {type.Name} {number}: {value} {JsonSerializer.Serialize(value, type)}");
        }

        return type.Name;
    }

    /// <summary>Lists a type as Orleans stores it, and returns its name.</summary>
    private string AddBinary(Type type)
    {
        if (type.IsArray || type.IsGenericType)
        {
            var arguments = type.IsArray ? [type.GetElementType()!] : type.GenericTypeArguments;
            var name = type.IsArray ? "Array" : AddDeclaration(type.GetGenericTypeDefinition());
            return $"{name}<{string.Join(", ", arguments.Select(AddBinary))}>";
        }

        return AddDeclaration(type);
    }

    private string AddDeclaration(Type type)
    {
        const BindingFlags All = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
        if (!IsOwn(type) || type.IsGenericParameter || type.IsEnum)
        {
            return type.IsEnum && IsOwn(type) ? AddEnum(type) : type.Name;
        }

        if (_seen.Add(type))
        {
            foreach (var member in type.GetMembers(All).Where(member => member.IsDefined(typeof(IdAttribute))))
            {
                var value = (member as PropertyInfo)?.PropertyType ?? ((FieldInfo)member).FieldType;
                var id = member.GetCustomAttribute<IdAttribute>()!.Id;
                _lines.Add($"state {GetAlias(type)} {id}: {member.Name} {AddBinary(value)}");
            }

            // Orleans numbers the parameters of a record by their position, unless they have ids.
            var positional = type.GetMethod("Deconstruct")?.GetParameters() ?? [];
            foreach (var parameter in positional.Where(p => !type.GetProperty(p.Name!)!.IsDefined(typeof(IdAttribute))))
            {
                var value = AddBinary(type.GetProperty(parameter.Name!)!.PropertyType);
                _lines.Add($"state {GetAlias(type)} at {parameter.Position}: {parameter.Name} {value}");
            }

            foreach (var derived in type.Assembly.GetTypes().Where(other => other.IsSubclassOf(type)))
            {
                AddBinary(derived);
            }
        }

        return GetAlias(type);
    }

    /// <summary>Lists the path and the type of every value that is read back.</summary>
    private void AddJson(string path, Type type, bool isCamelCase)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type.IsArray || type.IsGenericType)
        {
            AddJson($"{path}[]", type.GetElementType() ?? type.GenericTypeArguments[^1], isCamelCase);
        }
        else if (!IsOwn(type) || type.IsEnum || type.IsDefined(typeof(JsonConverterAttribute)))
        {
            _lines.Add($"json {path}: {(type.IsEnum ? AddEnum(type) : type.Name)}");
        }
        else
        {
            foreach (var property in type.GetProperties(BindingFlags.Instance | BindingFlags.Public)
                .Where(p => p.CanWrite))
            {
                AddJson($"{path}.{GetJsonName(property, isCamelCase)}", property.PropertyType, isCamelCase);
            }
        }
    }
}
