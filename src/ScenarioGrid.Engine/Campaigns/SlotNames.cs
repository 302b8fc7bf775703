namespace ScenarioGrid.Engine.Campaigns;

/// <summary>Names that follow a slot: <c>vaults.oracle</c> is whoever the slot <c>oracle</c> of <c>vaults</c> names,
/// and another one in the cells that put another one there.</summary>
public static class SlotNames
{
    private const int StepsMost = 8;

    /// <summary>The instance that a name stands for: itself, or the one in the slot; null where nobody is, or several.
    /// </summary>
    public static InstanceSpec? Find(IReadOnlyList<InstanceSpec> instances, string name) => Find(instances, name, 0);

    /// <summary>What is wrong with a name that follows a slot with several names, or null.</summary>
    public static string? Several(IReadOnlyList<InstanceSpec> instances, string name) => Several(instances, name, 0);

    /// <summary>Names that one may have been meant to be: instances, or slots where it looks like one.</summary>
    public static IEnumerable<string> Like(string typed, IReadOnlyList<InstanceSpec> instances) =>
        typed.Contains('.', StringComparison.Ordinal)
            ? instances.SelectMany(i => i.Slots.Keys.Select(slot => $"{i.Name}.{slot}"))
            : instances.Select(i => i.Name);

    /// <summary>The instances with every slot naming instances themselves. A name that leads nowhere stays.</summary>
    /// <param name="instances">The instances.</param>
    /// <param name="swept">Who is in a slot, where a cell says so.</param>
    public static IReadOnlyList<InstanceSpec> Resolved(
        IReadOnlyList<InstanceSpec> instances, params IReadOnlyList<(string Owner, string Slot, string Named)> swept)
    {
        InstanceSpec[] written = [.. instances.Select(i => i with { Slots = i.Written })];
        foreach (var (owner, slot, named) in swept)
        {
            var at = Array.FindIndex(written, i => i.Name == owner);
            written[at] = written[at] with
            {
                Slots = new Dictionary<string, IReadOnlyList<string>>(written[at].Slots, StringComparer.Ordinal)
                {
                    [slot] = [named],
                },
            };
        }

        return [.. instances.Zip(written, (plain, own) => plain with
        {
            Slots = own.Slots.ToDictionary(s => s.Key, s => (IReadOnlyList<string>)
                [.. s.Value.Select(n => Find(written, n)?.Name ?? n)], StringComparer.Ordinal),
            Written = own.Slots,
        })];
    }

    private static InstanceSpec? Find(IReadOnlyList<InstanceSpec> instances, string name, int steps)
    {
        var dot = name.LastIndexOf('.');
        if (dot < 0 || steps > StepsMost)
        {
            return steps > StepsMost ? null : instances.FirstOrDefault(i => i.Name == name);
        }

        return Find(instances, name[..dot], steps + 1) is { } owner
            && owner.Slots.GetValueOrDefault(name[(dot + 1)..]) is [var named]
            ? Find(instances, named, steps + 1) : null;
    }

    private static string? Several(IReadOnlyList<InstanceSpec> instances, string name, int steps)
    {
        var dot = name.LastIndexOf('.');
        return dot < 0 || steps > StepsMost ? null
            : Find(instances, name[..dot]) is not { } owner ? Several(instances, name[..dot], steps + 1)
            : owner.Slots.GetValueOrDefault(name[(dot + 1)..]) switch
            {
                [var one] => Several(instances, one, steps + 1),
                [_, ..] all => $"{name} names {all.Count} instances; write them by their own names: "
                    + string.Join(", ", all),
                _ => null,
            };
    }
}
