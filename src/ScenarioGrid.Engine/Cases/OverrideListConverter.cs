using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The JSON form of a list of overrides, which contains each owner and each group of owners once.</summary>
/// <remarks>
/// A draw of the assumed inputs gives about 16 inputs of every instance a value, which is the same for all instances of
/// a kind. The order of the overrides is kept, because a later one replaces an earlier one.
/// </remarks>
internal sealed class OverrideListConverter : JsonConverter<IReadOnlyList<InputOverride>>
{
    private static readonly EqualityComparer<int[]> GroupComparer = EqualityComparer<int[]>.Create(
        (first, second) => first.AsSpan().SequenceEqual(second), group => HashCode.Combine(group[0], group.Length));

    public override IReadOnlyList<InputOverride> Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var (owners, groups, inputs) = JsonSerializer.Deserialize<PackedList>(ref reader, options)!;
        return [.. inputs.SelectMany(
            input => groups[input.Group], (input, owner) => new InputOverride(owners[owner], input.Name, input.Value))];
    }

    public override void Write(Utf8JsonWriter writer, IReadOnlyList<InputOverride> value, JsonSerializerOptions options)
    {
        var owners = new OrderedDictionary<string, int>(StringComparer.Ordinal);
        var groups = new OrderedDictionary<int[], int>(GroupComparer);
        var inputs = new List<SharedInput>();
        var group = new List<int>();
        foreach (var (index, input) in value.Index())
        {
            group.Add(GetNumber(owners, input.Owner));
            if (index == value.Count - 1 || !SetsSameValue(input, value[index + 1]))
            {
                inputs.Add(new SharedInput(GetNumber(groups, [.. group]), input.Name, input.Value));
                group.Clear();
            }
        }

        JsonSerializer.Serialize(writer, new PackedList([.. owners.Keys], [.. groups.Keys], inputs), options);
    }

    private static int GetNumber<T>(OrderedDictionary<T, int> numbers, T item)
        where T : notnull
    {
        numbers.TryAdd(item, numbers.Count);
        return numbers[item];
    }

    /// <summary>Compares the bits of the values, because 0 and -0 can give different results.</summary>
    private static bool SetsSameValue(InputOverride first, InputOverride second) => first.Name == second.Name
        && BitConverter.DoubleToInt64Bits(first.Value) == BitConverter.DoubleToInt64Bits(second.Value);

    /// <param name="Owners">The names of the owners.</param>
    /// <param name="Groups">The positions of each group's members in <paramref name="Owners"/>.</param>
    /// <param name="Inputs">The inputs, in order.</param>
    private sealed record PackedList(string[] Owners, int[][] Groups, List<SharedInput> Inputs);

    /// <summary>An input that has one value in all members of a group.</summary>
    private sealed record SharedInput(int Group, string Name, double Value);
}
