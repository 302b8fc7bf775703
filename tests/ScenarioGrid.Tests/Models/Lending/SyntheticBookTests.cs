using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>Set SCENARIOGRID_UPDATE_SNAPSHOTS to write the files of the example again.</summary>
public class SyntheticBookTests
{
    [Fact]
    public void The_files_of_the_example_are_those_that_the_generator_writes()
    {
        var book = SyntheticBook.Create();
        Verify(SyntheticBook.AssetsFile, SyntheticBook.FormatAssets(book));
        Verify(SyntheticBook.PositionsFile, SyntheticBook.FormatPositions(book));

        static void Verify(string file, string expected)
        {
            var path = Path.Combine(Corpus.Root, "examples", "lending", "data", file);
            if (!string.IsNullOrEmpty(Environment.GetEnvironmentVariable("SCENARIOGRID_UPDATE_SNAPSHOTS")))
            {
                File.WriteAllText(path, expected);
            }

            Assert.Equal(expected, File.ReadAllText(path).ReplaceLineEndings("\n"));
        }
    }

    [Fact]
    public void The_book_is_healthy_and_has_whales_and_loops()
    {
        var book = SyntheticBook.Create();
        var values = book.Accounts.Select(account => book.Evaluate(account, book.GetPrices())).ToArray();
        var debt = values.Sum(value => value.Debt);
        var loops = values.Where((_, index) => book.Accounts[index].Holdings.Any(h => h.Threshold is not null));

        Assert.DoesNotContain(values, value => value.IsLiquidatable);
        Assert.InRange(values.Select(value => value.Debt).OrderDescending().Take(10).Sum() / debt, 0.5, 0.7);
        Assert.InRange(loops.Sum(value => value.Debt) / debt, 0.25, 0.5);
    }
}
