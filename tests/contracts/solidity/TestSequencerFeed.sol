// SPDX-License-Identifier: MIT
pragma solidity 0.8.27;

/// @notice A sequencer uptime feed in Chainlink's format, as Aave's price oracle sentinel reads it.
contract TestSequencerFeed {
    bool private isDown;
    uint256 private changedAt;

    function setDown(bool isDown_) external {
        isDown = isDown_;
        changedAt = block.timestamp;
    }

    function latestRoundData()
        external
        view
        returns (uint80 roundId, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)
    {
        return (0, isDown ? int256(1) : int256(0), changedAt, changedAt, 0);
    }
}
