using ScenarioGrid.Grains.Reuse;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Tests.Reuse;

public sealed class SiloValuesTests
{
    private static readonly int Size = Create(0).Size;

    private readonly SiloValues _memory = new(new ReuseOptions { MaxBytes = 4 * Size });

    [Fact]
    public void A_full_memory_drops_what_the_fullest_shelf_has_used_longest_ago()
    {
        _memory.Add("bob", Create(1));
        for (var group = 1ul; group <= 9; group++)
        {
            _memory.Find("ann", 1);
            _memory.Add("ann", Create(group));
            Assert.InRange(_memory.Bytes, 1, 4 * Size);
        }

        Assert.Single(_memory.Find("bob", 1));
        Assert.Equal([1, 8, 9], Enumerable.Range(1, 9).Where(group => _memory.Find("ann", (ulong)group) is [_]));
    }

    [Fact]
    public void A_repeated_record_replaces_the_first_and_a_cleared_shelf_frees_its_memory()
    {
        _memory.Add("ann", Create(1));
        _memory.Add("ann", Create(1) with { Sources = ["other"] });
        Assert.Equal(["other"], Assert.Single(_memory.Find("ann", 1)).Sources);
        Assert.Equal(Size, _memory.Bytes);

        _memory.Clear("ann");

        Assert.Equal(0, _memory.Bytes);
    }

    [Fact]
    public void A_record_that_exceeds_the_memory_displaces_nothing_of_others()
    {
        _memory.Add("bob", Create(1));
        _memory.Add("ann", Create(1) with { Bytes = new byte[5 * Size] });

        Assert.Equal(Size, _memory.Bytes);
        Assert.Single(_memory.Find("bob", 1));
    }

    private static ValueEntry Create(ulong group) => new(group, new byte[64], ["silo"], IsFact: false);
}
