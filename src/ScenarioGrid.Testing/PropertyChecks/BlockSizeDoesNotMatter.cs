using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>
/// The property that results do not depend on how paths are split into blocks, even though one instance is reused for
/// all blocks.
/// </summary>
internal sealed class BlockSizeDoesNotMatter : ComponentProperty
{
    private const int Paths = 64;

    public override string Name => "block size does not matter";

    public override int Scenarios => 4;

    public override string? Check(TestSubject subject, int seed)
    {
        var testCase = PropertyCase.DrawStandard(subject, seed, Paths);
        var singleBlock = new PropertyRun(testCase, Paths).Record();
        return new[] { Vec.MaxWidth, 2 * Vec.MaxWidth }
            .Select(block => DescribeDivergence(testCase, $"one block of {Paths} and blocks of {block}",
                singleBlock.FindDifference(new PropertyRun(testCase, block).Record())))
            .FirstOrDefault(violation => violation is not null);
    }
}
