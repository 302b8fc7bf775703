using ScenarioGrid.Analysis.Sensitivity;

namespace ScenarioGrid.Tests.Analysis.Sensitivity;

public sealed class LargestBoxTests
{
    private const int Levels = 5;

    public static TheoryData<int> Seeds { get; } = [.. Enumerable.Range(1, 20)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void It_finds_as_many_cells_as_trying_every_box(int seed)
    {
        var random = new Random(seed);
        var all = Enumerable.Range(0, Levels * Levels * Levels)
            .Select(cell => new double[] { cell / (Levels * Levels), cell / Levels % Levels, cell % Levels });
        var cells = all.Where(_ => seed % 2 == 0 || random.Next(3) > 0).ToList();
        bool[] isWanted = [.. cells.Select(cell => random.NextDouble() < 1.1 - cell.Sum() / 20)];
        int? anchor = seed % 4 < 2 ? Array.LastIndexOf(isWanted, true) : null;
        var search = new LargestBox(new SettingLevels(cells.Count, 3, cells), isWanted, anchor);
        int Count(LevelRange[] box)
        {
            var inside = Enumerable.Range(0, cells.Count).Where(row => search.Contains(box, row)).ToList();
            var hasAnchor = anchor is null || inside.Contains(anchor.Value);
            return hasAnchor && inside.TrueForAll(row => isWanted[row]) ? inside.Count : 0;
        }

        var ranges = Enumerable.Range(0, Levels)
            .SelectMany(first => Enumerable.Range(first, Levels - first), (first, last) => new LevelRange(first, last));
        var boxes = from x in ranges from y in ranges from z in ranges select new[] { x, y, z };

        Assert.Equal(boxes.Max(Count), Count(search.Find()!));
    }

    [Fact]
    public void There_is_no_box_without_a_wanted_cell() =>
        Assert.Null(new LargestBox(new SettingLevels(2, 1, [[1], [2]]), [false, false]).Find());
}
